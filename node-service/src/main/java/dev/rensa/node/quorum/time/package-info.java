/// What a validator takes from clocks (docs/reference/ledger-time.md).
///
/// **Only the machine's clock counts.** The times of peers are compared with it, and never change it.
///
/// **One limit covers a jump and a long stop.** A node cannot tell them apart after a restart or a suspension. Both
/// show as a large step from the newest block to the next.
///
/// **The limit follows the harm.** Expired points never return. Without them, a wrong step holds ledger time for as
/// long as the clocks were wrong, so only a step of over a month needs a person.
///
/// **The operator confirms a date, not a step.** A date that stays in the store or the settings permits no later jump.
@NullMarked
package dev.rensa.node.quorum.time;

import org.jspecify.annotations.NullMarked;
