/// An entry, as lists and events show it. The package `books` makes and stores entries.
@NullMarked
package dev.rensa.wallet.entry;

import org.jspecify.annotations.NullMarked;
