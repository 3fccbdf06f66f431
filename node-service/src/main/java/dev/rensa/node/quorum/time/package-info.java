/// What a validator takes from clocks (docs/quorum.md, "Ledger time").
///
/// **Only the machine's clock counts.** The times of peers are compared with it, and never change it.
///
/// **One limit covers a jump and a long stop.** A node cannot tell them apart after a restart or a suspension. Both
/// show as a large step from the newest block to the next.
///
/// **The operator confirms a date, in a setting.** A date that stays in the settings permits no later jump.
@NullMarked
package dev.rensa.node.quorum.time;

import org.jspecify.annotations.NullMarked;
