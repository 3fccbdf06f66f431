/// The sales and refunds of a shop, with which it checks what an issuer owes it.
///
/// **The rows are the shop's received payments.** They come from blocks that this wallet has read, and outlast those
/// blocks on the nodes. No further table is needed, and a sale costs no further write.
///
/// **No rule of the ledger checks the sale that a refund names.** So this package does. It reads the shop's payments
/// back to the oldest refunded sale, because a node's index of refunds is not proven.
@NullMarked
package dev.rensa.wallet.shop.settlement;

import org.jspecify.annotations.NullMarked;
