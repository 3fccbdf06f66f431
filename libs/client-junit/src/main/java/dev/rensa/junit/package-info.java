/**
 * A real Rensa network for the tests of an application. Start with {@link dev.rensa.junit.RensaTest}.
 *
 * <p>Node and wallet run as processes, because they need Java 25 and their own libraries, and the application may have
 * neither.
 */
@NullMarked
package dev.rensa.junit;

import org.jspecify.annotations.NullMarked;
