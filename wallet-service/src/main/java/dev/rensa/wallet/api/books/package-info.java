/// Routes that answer questions about the past: balances, statements, and the filters of lists.
@NullMarked
package dev.rensa.wallet.api.books;

import org.jspecify.annotations.NullMarked;
