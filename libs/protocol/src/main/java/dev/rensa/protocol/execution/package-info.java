/// The state transition: what a transaction or a block does to the state. No other code computes a balance.
///
/// **A transaction describes its own effects.** `Effect.of` needs no state, so wallet and explorer follow balances
/// with the effects that the node applies. `StateTransition` checks them against a state.
///
/// **The transition writes to an overlay only.** Block validation stores the overlay's changes, and their previous
/// values are the undo record. Block building and the mempool discard the overlay.
///
/// **Rules that need no state are checked elsewhere.** The node checks network, fee, expiry and signature on other
/// threads, before a transaction reaches the state.
@NullMarked
package dev.rensa.protocol.execution;

import org.jspecify.annotations.NullMarked;
