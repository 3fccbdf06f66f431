/// The key-value storage that the chain needs, and the encodings of its records. `node.store` implements it with
/// RocksDB.
@NullMarked
package dev.rensa.node.chain.storage;

import org.jspecify.annotations.NullMarked;
