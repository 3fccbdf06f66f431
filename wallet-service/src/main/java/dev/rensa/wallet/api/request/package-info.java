/// The parameters and bodies of requests, and their conversion to the wallet's own types.
@NullMarked
package dev.rensa.wallet.api.request;

import org.jspecify.annotations.NullMarked;
