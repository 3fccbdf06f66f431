/** The command {@code restore}, for a whole network on this machine or for one member. */
@NullMarked
package dev.rensa.cli.local.restore;

import org.jspecify.annotations.NullMarked;
