/// A member's side of joint accounts. For example, two of three members pay from their treasury:
///
/// 1. `Proposer` drafts the payment with the next free nonce, and stores it with the member's signature.
/// 2. `QueueExchange` gives it to a node. In the other members' services it reads that queue, and verifies it.
/// 3. `ProposalStanding` says what another member may do with it, and `ProposalSigning` adds that member's signature.
/// 4. `QueueExchange` submits the transaction, in each service that has enough signatures.
/// 5. `OutcomeReader` finds the transaction in a final block, and `AccountEdit` ends the proposals of its nonce.
///
/// **Only blocks end a proposal.** A node's word is a `Claim`. It counts for the account's nonce and signers only while
/// the wallet has read no transaction that tells them.
///
/// **Every transaction of the account is a proposal.** One that the wallet never saw in a queue is stored as carried
/// out. The newest of them gives the next nonce and the present signers, so both follow a restore of the ledger.
///
/// **Any replica may write.** Each change locks the account's row, and compares with what is stored. A step therefore
/// has one event. No call to a node happens under that lock.
///
/// **Each wallet has its own copy.** Several wallets of one service can be members of one account, and share nothing.
///
/// **A signer's key follows from its wallet's words.** Such a wallet is never deleted. An erasure takes its name and
/// keeps its keys, so it cannot lock a treasury.
@NullMarked
package dev.rensa.wallet.joint;

import org.jspecify.annotations.NullMarked;
