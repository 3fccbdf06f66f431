/// Identifies the caller of a request by API key or token, and applies its role and its rate limit.
@NullMarked
package dev.rensa.wallet.api.caller;

import org.jspecify.annotations.NullMarked;
