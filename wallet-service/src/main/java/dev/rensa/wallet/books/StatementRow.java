package dev.rensa.wallet.books;

import dev.rensa.service.books.Posting;

/**
 * One change of a balance.
 *
 * @param account index in the wallet
 * @param balance what the accounts of the statement can spend after this row
 * @param held what they have on hold after it
 */
public record StatementRow(long atMillis, int account, Posting posting, long balance, long held) {}
