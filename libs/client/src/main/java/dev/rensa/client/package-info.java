/**
 * The Java library for the API of a Rensa wallet. Start with {@link dev.rensa.client.Rensa}.
 *
 * <p>It runs on Java 17, so it uses no code of the services. Tests keep its verifier of receipts in agreement with
 * theirs. It logs nothing.
 */
@NullMarked
package dev.rensa.client;

import org.jspecify.annotations.NullMarked;
