/// Transactions and statements over JDBC, for SQLite and PostgreSQL.
///
/// **All SQL goes through `Sql`.** Parameters follow their statement in order, and rows are mapped by hand. Jdbi needed
/// about
/// 2.5 times the CPU time for the statements of a payment, and a native image does not support its reflective mappers
/// without further configuration.
@NullMarked
package dev.rensa.service.database;

import org.jspecify.annotations.NullMarked;
