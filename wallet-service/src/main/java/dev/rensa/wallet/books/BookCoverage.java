package dev.rensa.wallet.books;

/** The values of {@code account.coverage}. Null means that nobody has asked yet whether the account has a past. */
public final class BookCoverage {

    /** The books have all entries of the account up to their last block, or all after its opening balances. */
    public static final int COMPLETE = 0;

    /** The next search through older blocks reads its entries. */
    static final int WAITING = 1;

    /** The present search reads them. */
    static final int SEARCHING = 2;

    private BookCoverage() {}
}
