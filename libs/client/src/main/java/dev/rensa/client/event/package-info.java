/** Changes of payments, from the wallet's stream or from its webhooks. */
@NullMarked
package dev.rensa.client.event;

import org.jspecify.annotations.NullMarked;
