/// Tills, cards and customers. They use the wallet's core, which imports nothing from here.
///
/// **The core calls the shop through four interfaces.** A `Companion` stores a sale with its first transfer. The
/// `StoreListener` follows later steps in their commits. The `RequestMatcher` knows the shop's idempotency keys. The
/// `CustomerDesk` answers the routes that customers share with other wallets. The shop is no service of its own,
/// because a sale and its transfer need one commit.
///
/// **The ledger shows sales in five encodings.** Blocks keep them for ever, so none may change, and none is added.
///
/// - `ShopMark` follows the order number in the memo of an issue or revocation. It names shop and till.
/// - `PartMemo` numbers the redemptions of a divided sale.
/// - `RefundMemo` has the id of a refund, and what its sale still owes.
/// - An admission without effect records an undo that moves no points (`EmptyReversal`), or the first account of
///   forwarded points (`ForwardedIssue`).
/// - `TillTag` names the till in the milliseconds of a redemption's deadline.
///
/// `OperationLabel` removes these marks from the memos that people see.
@NullMarked
package dev.rensa.wallet.shop;

import org.jspecify.annotations.NullMarked;
