/// The routes that report changes: the stream of events, and webhooks.
@NullMarked
package dev.rensa.wallet.api.event;

import org.jspecify.annotations.NullMarked;
