/** The Java library for the API of a Rensa wallet. */
@NullMarked
package dev.rensa.client;

import org.jspecify.annotations.NullMarked;
