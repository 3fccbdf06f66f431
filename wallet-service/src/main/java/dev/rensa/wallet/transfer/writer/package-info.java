/// Accepts, signs, stores and submits transfers. One thread owns this state.
///
/// **One thread commits for all requests.** It takes up to 512 waiting requests and writes their transfers, nonces and
/// signatures in one transaction. Responses and submissions leave only after the commit. If a commit fails because of
/// one row, each of its requests is tried alone. If companions refuse it, only the requests of their senders are.
/// After a failed commit the thread reads its state from the store again.
///
/// **The writer's state has one class per job** (`WriterState`). `AccountLeases` and `TransferLoader` decide which
/// accounts this replica serves. `TransferAdmission` checks funds. `TransferSequencer` assigns nonces and signs.
/// `TransferJournal` applies steps and commits them.
///
/// **Transfers are submitted in groups.** A single transfer leaves at once. Under load, submissions follow each other
/// after at least 10 to 25 ms, unless a batch is full.
///
/// **One transfer can have several transactions with the same nonce.** Raising the fee or cancelling signs a
/// replacement. The chain accepts only one of them. All are kept, also for completed transfers, because a block may
/// contain any of them.
///
/// **The writer keeps the refunds of a sale within its amount** (`RefundLimit`), because the ledger has no entry per
/// sale. A node lists the refunds that were mined before the request. Later ones are stored with the transfers and the
/// forgotten transactions that contain them. The check before a nonce therefore also holds with several replicas, and
/// after the database has gone back.
///
/// **Several replicas share the accounts on PostgreSQL.** A replica is alive as long as its row in `replica` exists.
/// Each of its transactions first extends the row's expiry and so holds the row's lock. After another replica has
/// removed the row, the next transaction of the first one finds no row and ends. The accounts that it served are
/// released by a foreign key. This costs one statement per commit, and only the database's clock counts. The same
/// statement counts the replica's commits, so a replica notices when a failover loses some.
///
/// **Requests for an account that another replica serves are stored, not forwarded.** Any replica checks the request,
/// stores it as `requested` and responds. A notification of PostgreSQL wakes the serving replica. The serving replica
/// also polls every 200 ms, for payouts and because a pooler passes no notification on. Two replicas may reserve the
/// same last coin at the same moment. The later transfer then waits for funds, can be cancelled, and expires by
/// itself.
///
/// **A commit checks that none of its requests was refused meanwhile** (`Attempt`). That costs one statement for a
/// commit with idempotency keys, and one more on PostgreSQL.
///
/// **A replica that alone cannot pay leaves its accounts to the others** (`Handover`).
///
/// **While the vault is locked, new transfers are rejected.** Transfers that were accepted before keep their nonces
/// and are signed after the next unlock.
///
/// **An accepted payout is answered before it is signed.** If a replica loses its lease between the two steps, the
/// response still says that the payout was accepted, so the client does not pay twice.
@NullMarked
package dev.rensa.wallet.transfer.writer;

import org.jspecify.annotations.NullMarked;
