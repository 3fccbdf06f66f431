/// The bodies of responses, events and webhooks.
@NullMarked
package dev.rensa.wallet.api.view;

import org.jspecify.annotations.NullMarked;
