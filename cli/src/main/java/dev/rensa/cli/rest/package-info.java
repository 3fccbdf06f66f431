/** Clients of the REST APIs of node and explorer. The module client has that of the wallet. */
@NullMarked
package dev.rensa.cli.rest;

import org.jspecify.annotations.NullMarked;
