/// Transfers: a durable state machine, one sequence of nonces per sender, and what the chain says about them.
///
/// **The state is stored before the step.** The next state of a transfer is on disk before anything leaves the
/// process. Every step can be repeated without harm, because the bytes of a signed transaction never change and
/// the chain accepts a nonce only once. A kill at any moment neither loses nor doubles a payment. `submitted`
/// is recorded after a node has confirmed it.
///
/// **One thread commits for all requests.** It takes up to 512 waiting requests and writes their transfers,
/// nonces and signatures in one transaction. Responses and submissions leave only after the commit. If a commit
/// fails because of one row, each of its requests is tried alone. If companions refuse it, only the requests of their
/// senders are. After a failed commit the thread reads its state from the store again.
///
/// **The writer's state has one class per job** (`WriterState`). `AccountLeases` and `TransferLoader` decide which
/// accounts this replica serves. `TransferAdmission` checks funds. `TransferSequencer` assigns nonces and signs.
/// `TransferJournal` applies steps and commits them.
///
/// **Transfers are submitted in groups.** A single transfer leaves at once. Under load, submissions follow each
/// other after at least 25 ms.
///
/// **Blocks of a quorum network are read when a node announces them** (`BlockListener`). Such a block costs one request
/// and one commit, in which its transfers become mined and final. Everything else stays in the tracker's rounds, once
/// a second: forks, resets, stalled transfers, and blocks that no event named.
///
/// **A final transfer can be reopened.** After a reorganisation deeper than the configured confirmations, the
/// wallet returns the transfer to `submitted` and submits the same bytes again.
///
/// **The chain is the truth, because the database can go back.** A signature's auxiliary randomness is the mark of
/// its request (`Marks`). Signing a transaction's body again therefore shows whether it was signed for that request.
/// Nobody can test this without the key. BIP-340 is safe with any auxiliary value; fresh values would only add
/// protection against side channels. Mined transactions of paying accounts that no transfer has are stored as
/// forgotten,
/// together with their blocks. A transfer is compared with them before it gets a nonce and before it ends unpaid
/// (`Recognition`). The transaction that uses up the nonce of an ended request has its mark too.
///
/// **The wallet signs only when it knows its past** (`RecoveryPhase`). Requests are stored meanwhile. `RecoveryNeed`
/// says which work waits for which part of the phase. An idle network makes no block that could end it, so each account
/// may sign its next nonce earlier: any hidden payment of that account has used this nonce.
///
/// **A used key stays used** (`UsedKeys`). A new wallet's id follows from its words, so its marks return with them.
///
/// **The writer tries few signatures itself** (`ForgottenSignatures`). Longer searches run in the background. A stored
/// transfer waits for the result without a nonce. A new request is refused with that obstacle, and the API repeats the
/// request. A result counts only while no forgotten transaction was added, and the database has not gone back.
///
/// **An account gets no nonce while a used nonce is unexplained** (`NonceMismatch`). It waits until these transactions
/// are in stored blocks. The mempool is not searched instead, because its content differs between nodes and is not
/// final. A transfer that has expired, or that no node has confirmed, explains no nonce: lost commits may have passed
/// it on. Older transactions are searched backwards (`AccountHistory`), so a node cannot invent used nonces. Without
/// forgotten transactions all this costs one hash per transfer and one query per account.
///
/// **A shorter chain frees no nonce.** If the chain has lost a final transfer, its bytes are submitted again. Neither
/// a later transfer nor a gap filler takes its nonce meanwhile. After its deadline it is signed again with that nonce
/// (`Repayments`). Its refunds then name the new transaction (`RenewedSales`).
///
/// **One transfer can have several transactions with the same nonce.** Raising the fee or cancelling signs a
/// replacement. The chain accepts only one of them. All are kept, also for completed transfers, because a block
/// may contain any of them.
///
/// **On a quorum network, the default deadline of coins is a time** (`OverdueTransfers`). The signed height is one that
/// the chain cannot reach earlier, and the wallet cancels the transfer afterwards. The clock only starts that
/// cancellation. The chain ends the transfer, so a wrong clock never makes `expired` untrue. Signing short heights
/// again and again would not work, because an idle chain does not pass even those.
///
/// **Assets use the same states.** An `Order` is either coins or operations on assets. The ledger can refuse operations
/// that were valid, and accept them again later. `AssetReview` therefore replaces their transaction at its nonce, and
/// the transfer fails only when that nonce is used. The lines of a payout share transfers, so a transaction is stored
/// once.
///
/// **The writer keeps the refunds of a sale within its amount** (`RefundLimit`), because the ledger has no entry per
/// sale. A node lists the refunds that were mined before the request. Later ones are stored with the transfers and the
/// forgotten transactions that contain them. The check before a nonce therefore also holds with several replicas, and
/// after the database has gone back.
///
/// **Several replicas share the accounts on PostgreSQL.** A replica is alive as long as its row in `replica`
/// exists. Each of its transactions first extends the row's expiry and so holds the row's lock. After another
/// replica has removed the row, the next transaction of the first one finds no row and ends. The accounts that
/// it served are released by a foreign key. This costs one statement per commit, and only the database's clock
/// counts. The same statement counts the replica's commits, so a replica notices when a failover loses some.
///
/// **Requests for an account that another replica serves are stored, not forwarded.** Any replica checks the
/// request, stores it as `requested` and responds. A notification of PostgreSQL wakes the serving replica. That one
/// also
/// looks every 200 ms, for payouts and because a pooler passes no notification on. Two replicas may
/// reserve the same last coin at the same moment. The later transfer then waits for funds, can be cancelled,
/// and expires by itself.
///
/// **Transfers that a replica takes over are compared with the chain first.** The former replica may have
/// failed before it read the latest blocks. The account's last final transfers are compared too (`LostTransferCheck`).
///
/// **While the vault is locked, new transfers are rejected.** Transfers that were accepted before keep their
/// nonces and are signed after the next unlock.
///
/// **An accepted payout is answered before it is signed.** If a replica loses its lease between the two steps,
/// the response still says that the payout was accepted, so the client does not pay twice.
@NullMarked
package dev.rensa.wallet.transfer;

import org.jspecify.annotations.NullMarked;
