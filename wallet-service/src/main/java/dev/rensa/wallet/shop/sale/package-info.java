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
/// **The earnings of one block share a transfer** (`SharedEarnings`). A sale that only earns does not take part,
/// because
/// its receipt would show the others to its till. The commit that accepts any earning requires that its sales have
/// none.
/// After a restore the lines meet in other groups, so the writer compares each line with the forgotten transactions.
///
/// **Idempotency keys follow from shop and order number.** They contain a space, so no client can use them. If the
/// database has forgotten a sale, its repetition is recognised on the chain like any other request.
///
/// **One record says what has been undone of a sale.** It has a `SaleRefund` for each transaction of any sender.
/// `LedgerRefunds` adds those that no till of this database has ordered. The nodes' sums alone would not do: they know
/// no debts, and a pruned node lacks the blocks with the days and lots.
///
/// **A card has one open refund transaction at a time.** Each is therefore planned from the results of all earlier
/// ones, also those of the card's other sales. A request that must wait, or that needs several transactions, stores its
/// rest, and `RefundOrders` continues it.
///
/// **Earned points that cannot be taken back stay owed.** A refund settles debts in its own transaction. Any other
/// credit is followed by a revocation, so an issue stays the same request when it is repeated after the database has
/// gone back. A card can spend a credit before that revocation. It then has the same balance and debt as if the
/// customer had returned the purchase after that spending. A sale therefore reads no debts.
@NullMarked
package dev.rensa.wallet.shop.sale;

import org.jspecify.annotations.NullMarked;
