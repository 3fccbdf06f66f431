/// Part k: lookups in a wallet service with many wallets and payments.
@NullMarked
package dev.rensa.bench.books;

import org.jspecify.annotations.NullMarked;
