/** A real Rensa network for the tests of an application. */
@NullMarked
package dev.rensa.junit;

import org.jspecify.annotations.NullMarked;
