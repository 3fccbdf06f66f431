/// Wallets and transfers in SQLite or PostgreSQL.
///
/// **Why SQLite is the default.** It needs no installation, and one file contains everything. PostgreSQL has
/// the same migrations and tests, and serves several replicas.
///
/// **Event numbers come from one row.** Events and webhooks follow the audit log by its numbers. A database
/// sequence assigns numbers in another order than that of the commits, and a reader would miss entries that
/// appear before its position. Each transaction therefore takes its numbers from one row as its last step, and
/// commits of several replicas wait for each other there.
///
/// **Old final payments are packed.** A query for final rows of `transfer` or `received_payment`, or for their events,
/// must also ask the package `packed`, and a statement that changes them must unpack them first.
///
/// **No text contains U+0000.** PostgreSQL cannot store it and SQLite can. The API rejects it, so that every
/// wallet can move between them.
///
/// **A released migration is never edited.** A test compares each with its checksum.
@NullMarked
package dev.rensa.wallet.store;

import org.jspecify.annotations.NullMarked;
