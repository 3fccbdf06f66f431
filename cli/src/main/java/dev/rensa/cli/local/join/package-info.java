/** What a folder tells other machines, so that they can join its network. */
@NullMarked
package dev.rensa.cli.local.join;

import org.jspecify.annotations.NullMarked;
