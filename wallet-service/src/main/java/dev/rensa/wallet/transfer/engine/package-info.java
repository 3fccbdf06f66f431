/// Connects writer, tracker and recovery, and decides when the recovery phase ends.
@NullMarked
package dev.rensa.wallet.transfer.engine;

import org.jspecify.annotations.NullMarked;
