/// Recovery from a database that went back: a request that the ledger has paid must not be paid again.
///
/// A *forgotten transaction* is a transaction of a paying account that belongs to no transfer. A restored backup, a
/// failover, imported keys and another program with the same keys all cause such transactions. The tracker stores
/// the mined ones together with their blocks.
///
/// **A signature identifies its request.** The signature's auxiliary randomness is the request's mark (`Marks`).
/// Signing a transaction's body again therefore shows whether the transaction was signed for that request. Nobody can
/// test this without the key. BIP-340 is safe with any auxiliary value; fresh values would only add protection against
/// side channels. `Recognition` compares a transfer with the forgotten transactions before the transfer gets a nonce,
/// and before it ends unpaid. The transaction that uses up the nonce of an ended request has the request's mark too.
///
/// **A used idempotency key stays used** (`UsedKeys`). A new wallet's id follows from its recovery words, so an import
/// of the words gives the same marks.
///
/// **Long searches run in the background** (`ForgottenSignatures`). A stored transfer waits for the result without a
/// nonce. The writer refuses a new request meanwhile, and the API retries the request. A result counts only while no
/// forgotten transaction was added, and the database has not gone back.
///
/// **An account gets no nonce while a used nonce is unexplained** (`NonceReconciliation`). The account waits until the
/// transactions with those nonces are in stored blocks. The wallet does not search the mempool instead, because
/// mempools differ between nodes and are not final. A transfer that has expired, or that no node has confirmed,
/// explains no nonce: a lost commit may have given the nonce to another transfer. `AccountHistory` searches older
/// blocks, so a node cannot invent used nonces. Without forgotten transactions, all this costs one hash per transfer
/// and one query per account.
///
/// **After a rollback, no account signs until all own nodes have listed their pending transactions** (`MempoolCheck`).
/// A stopped node may have a transaction that no other node shows.
@NullMarked
package dev.rensa.wallet.transfer.dbrestore;

import org.jspecify.annotations.NullMarked;
