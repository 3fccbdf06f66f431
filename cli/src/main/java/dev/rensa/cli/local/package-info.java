/**
 * The network on this machine: its folder, its processes and its restore. The script {@code ./rensa} only builds the
 * programs, and names the checkout and the folder.
 */
@NullMarked
package dev.rensa.cli.local;

import org.jspecify.annotations.NullMarked;
