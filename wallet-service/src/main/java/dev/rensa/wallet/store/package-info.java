/// Wallets and transfers in SQLite or PostgreSQL.
///
/// **Why SQLite is the default.** It needs no installation, and one file contains everything. PostgreSQL has
/// the same migrations and tests, and serves several replicas.
///
/// **Parameters are bound by name, except on busy paths.** `Database.read` and `Database.change` use Jdbi.
/// Statements that run for every transfer or block use plain JDBC, and so do most with a single parameter. In a
/// short measurement on SQLite, Jdbi needed about 2.5 times the CPU time to read a policy or to count a payment.
/// Rows are mapped by hand, because a native image does not support Jdbi's reflective mappers without
/// further configuration.
///
/// **Event numbers come from one row.** Events and webhooks follow the audit log by its numbers. A database
/// sequence assigns numbers in another order than that of the commits, and a reader would miss entries that
/// appear before its position. Each transaction therefore takes its numbers from one row as its last step, and
/// commits of several replicas wait for each other there.
///
/// **No text contains U+0000.** PostgreSQL cannot store it and SQLite can. The API rejects it, so that every
/// wallet can move between them.
///
/// **A released migration is never edited.** A test compares each with its checksum.
@NullMarked
package dev.rensa.wallet.store;

import org.jspecify.annotations.NullMarked;
