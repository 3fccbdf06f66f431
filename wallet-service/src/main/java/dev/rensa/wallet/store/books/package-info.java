/// The books in SQLite or PostgreSQL. Backups leave them out, because they follow from the blocks.
@NullMarked
package dev.rensa.wallet.store.books;

import org.jspecify.annotations.NullMarked;
