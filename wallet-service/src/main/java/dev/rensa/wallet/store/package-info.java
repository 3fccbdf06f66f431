/// Wallets and transfers in SQLite or PostgreSQL.
///
/// **Why SQLite is the default.** It needs no installation, and one file contains everything. PostgreSQL has
/// the same migrations and tests, and serves several replicas.
///
/// **Event numbers come from one row.** Events and webhooks follow the audit log by its numbers. A database
/// sequence assigns numbers in another order than that of the commits, and a reader would miss entries that
/// appear before its position. Each transaction therefore takes its numbers from one row near its end, and
/// commits of several replicas wait for each other there. The rows of sales follow that lock, because it keeps two
/// replicas from locking the sums of tills in opposite orders.
///
/// **SQLite's pages are small.** Most indexes begin with a customer, a key or a hash, because their queries know no
/// time. Each new entry therefore changes a page of its own. Pages of 1 KiB halve the bytes of the log. Shorter keys
/// save only a few percent.
///
/// **Payments have one compact form.** The package `record` describes it, and `conversion` reads the older ones.
///
/// **No text contains U+0000.** PostgreSQL cannot store it and SQLite can. The API rejects it, so that every
/// wallet can move between them.
///
/// **A released migration is never edited.** A test compares each with its checksum. Another test permits only
/// statements that do not block the former release on PostgreSQL. The conversion is the one exception.
@NullMarked
package dev.rensa.wallet.store;

import org.jspecify.annotations.NullMarked;
