/** Clients of the REST APIs of node, wallet and explorer. */
@NullMarked
package dev.rensa.cli.rest;

import org.jspecify.annotations.NullMarked;
