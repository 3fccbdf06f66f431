/** The wallet's commands for backup and restore, with a long history. */
@NullMarked
package dev.rensa.bench.backup;

import org.jspecify.annotations.NullMarked;
