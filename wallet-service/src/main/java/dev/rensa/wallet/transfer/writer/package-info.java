/// Accepts, signs, stores and submits transfers. One thread owns this state; the parent package explains the design.
@NullMarked
package dev.rensa.wallet.transfer.writer;

import org.jspecify.annotations.NullMarked;
