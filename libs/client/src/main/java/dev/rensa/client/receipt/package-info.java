/**
 * Offline verification of receipts, as docs/internals/protocol.md specifies it. This is a second implementation beside
 * the module {@code protocol}, which needs Java 25 and a native library. It handles only public data, so it need not
 * run in constant time.
 */
@NullMarked
package dev.rensa.client.receipt;

import org.jspecify.annotations.NullMarked;
