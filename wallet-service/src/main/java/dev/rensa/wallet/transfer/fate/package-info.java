/// Decides whether a transfer is signed, waits, or ends unpaid.
///
/// A wrong "unpaid" makes a client pay twice. So one pure function has all these rules, and only the writer's
/// `Verdicts` applies its results.
@NullMarked
package dev.rensa.wallet.transfer.fate;

import org.jspecify.annotations.NullMarked;
