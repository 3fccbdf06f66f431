/// Many independent transfers in one request. Each of them takes the way of a single request.
@NullMarked
package dev.rensa.wallet.api.batch;

import org.jspecify.annotations.NullMarked;
