/**
 * What can go wrong. The type of an exception says whether money may have moved; {@link
 * dev.rensa.client.error.RensaException} lists them.
 */
@NullMarked
package dev.rensa.client.error;

import org.jspecify.annotations.NullMarked;
