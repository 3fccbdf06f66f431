/// Statements and expiry in a ledger with many holders of one asset, and a ledger with many open holds.
@NullMarked
package dev.rensa.bench.asset;

import org.jspecify.annotations.NullMarked;
