/// The switch of a running network to the next version of the rules (docs/internals/protocol.md, "Versions of the
/// rules").
///
/// **All validators must be armed.** A quorum could switch, but it would leave no spare validator. Each voter checks
/// the
/// signed signals of all validators itself, so a leader cannot claim them.
///
/// **Signals are not on the chain.** Released nodes must accept every block before the switch, and receipts read the
/// ballot field as a key. A signal lapses, because a validator that was rolled back cannot withdraw it.
///
/// **A failed attempt is followed by an ordinary block.** A malicious validator can show its signal to leaders and
/// withdraw it from voters. Leaders that insisted on the switch would then stop the network.
@NullMarked
package dev.rensa.node.quorum.rules;

import org.jspecify.annotations.NullMarked;
