/// Proof of work: compact targets, cumulative work and the ASERT difficulty rule.
///
/// **Why ASERT counts from block 1.** An absolute schedule that starts at the genesis time would treat a
/// network that is started a year later as a year behind, and would keep the easiest target until millions of
/// blocks exist. The first mined block of a branch starts the schedule instead, as if its parent had been made
/// one spacing earlier. A miner who dates block 1 early gains only a period of easy blocks that everybody else
/// can mine as well.
///
/// **Pauses.** ASERT is absolute, so it also notices that a network was switched off for a night. It returns to
/// the easiest target until the schedule is met again. The easiest target limits how fast that happens. A
/// network that is mined by hand should use `retargeting: none`.
@NullMarked
package dev.rensa.protocol.work;

import org.jspecify.annotations.NullMarked;
