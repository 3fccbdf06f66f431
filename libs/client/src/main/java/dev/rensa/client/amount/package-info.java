/** Amounts of the coin and of assets. They are separate types, so that a program cannot take points for coins. */
@NullMarked
package dev.rensa.client.amount;

import org.jspecify.annotations.NullMarked;
