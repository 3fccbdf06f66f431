package dev.rensa.explorer.index;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.DatabaseException;
import java.util.List;
import java.util.Optional;

/**
 * What has happened to an account: transactions and rewards. From any thread; all methods throw {@link DatabaseException}
 * when the database fails.
 */
public interface AccountHistory {

    /** A position after all current and future entries. */
    long END = Long.MAX_VALUE;

    /**
     * A page, newest first.
     *
     * @param before place of the last entry of the previous page; {@link #END} for the first page
     */
    Page page(PublicKey key, EntryFilter filter, long before, int limit);

    /** Entries that may have changed a balance, oldest first. The limit is exceeded to complete the last block. */
    List<AccountEntry> oldestChanges(PublicKey key, EntryFilter filter, int limit);

    /** An account's coins in mon after a block, 0 or higher. */
    long balance(PublicKey key, long height);

    /** A consistent snapshot of the account and its newest entries; empty if it has no activity. */
    Optional<Account> account(PublicKey key, int limit);

    /**
     * Entries, newest first.
     *
     * @param last place of the last of them; {@link #END} if there are none
     */
    record Page(List<AccountEntry> entries, long last) {}

    /**
     * An account and what led to its balance.
     *
     * @param whole whether these are all of its entries
     */
    record Account(IndexedAccount state, long height, List<AccountEntry> entries, boolean whole) {}
}
