/// Finds pages of payments and wallets from indexes.
///
/// **The search chooses the index.** SQLite has no statistics, and would read all payments of a shop to find one memo.
/// The most selective filter picks the index, and all filters are checked on its rows. A wallet with few payments is
/// read through its own index, because a memo or a counterparty can be common in other wallets.
@NullMarked
package dev.rensa.wallet.store.search;

import org.jspecify.annotations.NullMarked;
