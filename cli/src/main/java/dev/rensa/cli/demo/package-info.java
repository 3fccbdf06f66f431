/** The story that {@code ./rensa demo} plays, each step of it checked. */
@NullMarked
package dev.rensa.cli.demo;

import org.jspecify.annotations.NullMarked;
