/// Indexes of assets, which answer what the hashed keys of the state cannot: the lots of an account, all symbols,
/// sums per shop, and the refunds of a sale. No state root covers them. They change in the same batch as the
/// state.
///
/// **They share the table of single values.** RocksDB refuses to open a store with a table that the program does not
/// name, so a new table would prevent a rollback. A store has no such row before its network has assets.
@NullMarked
package dev.rensa.node.chain.asset;

import org.jspecify.annotations.NullMarked;
