/// Sales at a till: what a card spends and earns, and how a sale is undone.
///
/// **A sale is written in the commit of its first transfer.** Its row and the till's daily sums are a `Companion` of
/// that transfer. A charge therefore costs no further commit, a refusal leaves nothing behind, and no crash separates
/// the two.
///
/// **A sale's state is that of its transfers.** It therefore follows them when the chain loses a block. Only a
/// cancellation is stored with the sale. It competes for the nonces, and a refund follows if a payment wins.
///
/// **A spending from too many lots becomes several transfers.** One commit accepts all of them and reserves their lots.
/// The ledger cannot bind transactions together, so `Cancellations` refunds the paid parts if one fails. Merging the
/// lots first would change their last days.
///
/// **Points are earned after the spending is final.** The customer signs the redemption and the issuer signs the issue,
/// so they are two transactions. In this order a failed spending needs no correction. The request that waits for the
/// sale orders the issue. Otherwise, or after a crash, any replica finds the sale by its `due_at`.
/// That issue has no deadline, and a refused one is ordered again.
///
/// **Idempotency keys follow from shop and order number.** They contain a space, so no client can use them. If the
/// database has forgotten a sale, its repetition is recognised on the chain like any other request.
///
/// **A sale has one open refund at a time.** Refunds are numbered per sale, and the number is a primary key. Each is
/// therefore planned from the results of all earlier ones. The memo of a refund has its id, so `ForgottenRefunds`
/// finds it again among the unknown transactions after the database has gone back.
@NullMarked
package dev.rensa.wallet.sale;

import org.jspecify.annotations.NullMarked;
