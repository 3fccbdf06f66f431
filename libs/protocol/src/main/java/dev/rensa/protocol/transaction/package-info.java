/// Transactions and their signed binary form: transfers of coins, and operations on assets.
///
/// **Why an account is a public key.** The transaction contains the sender's key. A signature can therefore be
/// checked without any state, on any core and in any order.
@NullMarked
package dev.rensa.protocol.transaction;

import org.jspecify.annotations.NullMarked;
