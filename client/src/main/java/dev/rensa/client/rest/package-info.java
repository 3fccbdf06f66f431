/** Clients of the REST APIs of node, wallet and explorer. */
@NullMarked
package dev.rensa.client.rest;

import org.jspecify.annotations.NullMarked;
