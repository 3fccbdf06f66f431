/// What happens between a well-formed request and the transfer writer: defaults, spending policies, approvals and the
/// faucet.
///
/// **A draft is what the client wrote, and an order is what the wallet will pay.** `CoinPreparer` and `AssetPreparer`
/// make orders of drafts: they decide fees, deadlines and last days. The request hash is that of the draft, so a
/// repeated request is recognised also after a default has changed.
///
/// **The policy is checked before anything is accepted.** An amount is counted against the daily limit first, and
/// released only if it is certain that nothing was accepted. A crash can therefore count too much, but never too
/// little.
@NullMarked
package dev.rensa.wallet.payment;

import org.jspecify.annotations.NullMarked;
