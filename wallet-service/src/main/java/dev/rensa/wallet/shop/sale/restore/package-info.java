/// Brings back the sales that the ledger has, after the database has lost them.
///
/// **A signature proves a sale.** Anybody can write a memo, but only this service can sign with the mark of a sale's
/// idempotency key.
///
/// **A sale returns as a repeated request.** The writer recognises its transactions, so it gets ordinary transfers, and
/// totals, receipts and refunds need no second path. The request's deadline has passed, so it can never be paid again.
@NullMarked
package dev.rensa.wallet.shop.sale.restore;

import org.jspecify.annotations.NullMarked;
