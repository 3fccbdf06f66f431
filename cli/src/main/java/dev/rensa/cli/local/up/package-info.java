/**
 * The command {@code up}: its options, its checks, and how a folder founds or joins a network. A start first makes
 * a plan, and writes it only after all checks. The genesis is written last, so an interrupted start can be repeated.
 */
@NullMarked
package dev.rensa.cli.local.up;

import org.jspecify.annotations.NullMarked;
