/// Statements and expiry in a ledger with many holders of one asset.
@NullMarked
package dev.rensa.bench.asset;

import org.jspecify.annotations.NullMarked;
