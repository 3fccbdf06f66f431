/// What a wallet may spend: limits, permitted recipients, approval by a second person, and the faucet's quotas.
///
/// **The database decides, not a replica.** The daily limit, an approval's state, the number of open approvals
/// and the data key are each one row that a single transaction changes. Two replicas that decide at the same
/// time are served one after the other, and nobody sees half of a changed policy.
///
/// **A repeated request counts once against the daily limit.** The amount is counted under a hash of network,
/// wallet, idempotency key and request. A call that accepted nothing removes its own claim on that amount, and
/// the last such call removes the amount. A crash leaves it counted, which errs towards spending less.
///
/// **A transfer that waits for approval does not exist yet.** It has no nonce and blocks no other transfer of
/// its account. Approving creates it under the idempotency key of the request, or under one that is derived
/// from the approval's id. It is therefore paid once, even if it is approved twice or the request is repeated.
/// The transaction that writes the transfer also marks the approval. Approvals belong to one network, as
/// transfers do.
///
/// **Assets are counted by id, and summed over the operations of a request.** The fee and each asset are one claim
/// each, and one transaction counts them all. A new issuer can issue any amount, so handing over counts as more
/// than every limit, and so does appointing a guardian.
/// Freezing needs no entry and counts only its fee, because a lost card cannot wait.
///
/// **An approval of assets stores operations, not the request's text.** Symbols, default last days, the fee and
/// the amount of a reclaim of everything are resolved once, so the approver sees what is signed.
///
/// **Policies are read once for all requests that wait for them**, and never from before the request. On SQLite
/// only one process writes, so the policies of up to 256 wallets stay in memory until the commit that changes
/// them.
@NullMarked
package dev.rensa.wallet.policy;

import org.jspecify.annotations.NullMarked;
