/// The routes of wallets: accounts, names, spending policies and the address book.
@NullMarked
package dev.rensa.wallet.api.wallet;

import org.jspecify.annotations.NullMarked;
