/// A payment from its request to `final`. Each step names the state that the `Transfer` then has.
///
/// 1. **Prepare**, on the request's thread. `WalletTransferResource` reads the request, `CoinPreparer` decides fee and
///    deadline, and `TransferSubmitter` applies the policy.
/// 2. **Accept and sign**, on the thread of `TransferWriter`. `IdempotencyKeys` finds a repeated request, and
///    `NonceSync` the used nonces. `TransferAdmission` checks the funds (`requested`). `TransferSequencer`
///    assigns the next nonce (`reserved`) and signs (`signed`). `TransferJournal` commits these steps at once.
/// 3. **Submit.** `TransactionBroadcaster` takes the transaction from the `Outbox`, and sends it to a node.
///    `SubmissionResults` records the node's answer (`submitted`).
/// 4. **Follow.** A node announces a block to the `BlockListener`, or a round of the `Tracker` finds the block.
///    `ChainFollower` reads the block, and `ProvenNode` checks its proof. `BlockApplier` marks its transfers as
///    `mined`, and with enough confirmations as `final`. `FollowedChain` commits the block with these steps.
/// 5. **Respond.** The client gets 202 after step 2. With `Prefer: wait=30`, `WaitFilter` holds that response for up
///    to 30 s, until the writer's commit tells `EndWatch` that the transfer has ended.
///
/// **The state is stored before the step.** A transfer's next state is on disk before anything leaves the process.
/// Each step can be repeated, because the bytes of a signed transaction never change, and the chain accepts a nonce
/// only once. A kill at any moment therefore neither loses nor doubles a payment.
///
/// | package | job |
/// |---|---|
/// | `writer` | steps 2 and 3 |
/// | `tracking` | step 4, and transfers that stall |
/// | `fate`, `step` | decides whether a transfer is signed, waits or ends unpaid; the stored names of steps |
/// | `engine` | connects all parts |
/// | `recovery` | the phase in which the wallet compares its database with the ledger |
/// | `dbrestore`, `ledgerrestore` | recovery from a database that went back, and from a ledger that did |
///
/// **Skip the last two rows when you read an ordinary payment.** The writer reaches recovery through
/// `ForgottenPayments`, `NonceMismatch` and `SaleRenewal`, and the tracker through `TrackerRecovery` and its three
/// parts. Both also ask the `RecoveryPhase` whether work may go on. While database and nodes agree, none of these
/// calls finds, changes or delays anything. `@RecoveryNeeds` on a route is a declaration that only a test reads.
@NullMarked
package dev.rensa.wallet.transfer;

import org.jspecify.annotations.NullMarked;
