/// The routes of the books: balances at a moment, and statements.
@NullMarked
package dev.rensa.wallet.api.books;

import org.jspecify.annotations.NullMarked;
