/// Recovery from a ledger that went back: a payment that was final must be paid again, or reported as lost.
///
/// A *lost transfer* was final before the ledger lost its block. `LedgerRollback` tells such a rollback from a lagging
/// node, and drops the lost blocks. `LedgerGuard` refuses nodes with a second ledger, until an operator adopts that
/// ledger (`LedgerAdoption`).
///
/// **A shorter chain frees no nonce.** The wallet submits the bytes of a lost transfer again, in the `ReplayOrder`.
/// Neither a later transfer nor a gap filler takes the nonce meanwhile. After the transfer's deadline, `Repayments`
/// signs again with the same nonce. Refunds of a lost sale then name the new transaction (`RenewedSales`).
@NullMarked
package dev.rensa.wallet.transfer.ledgerrestore;

import org.jspecify.annotations.NullMarked;
