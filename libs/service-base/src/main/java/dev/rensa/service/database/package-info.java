/// Transactions and statements over JDBC, for SQLite and PostgreSQL.
///
/// **All SQL goes through `Sql`.** Parameters follow their statement in order, and rows are mapped by hand. Jdbi needed
/// about 2.5 times the CPU time for the statements of a payment, and a native image does not support its reflective
/// mappers without further configuration.
///
/// **Rensa chooses among PostgreSQL's servers itself.** The driver has one time limit for all servers of a URL, and
/// shuffling them would only make a long pause less likely. See `ServerList`.
///
/// **On PostgreSQL a migration is not one transaction.** Replicas of the former release go on working, so each
/// statement
/// commits alone and indexes are built concurrently. The former release must work after any statement. See
/// `OnlineMigration`.
@NullMarked
package dev.rensa.service.database;

import org.jspecify.annotations.NullMarked;
