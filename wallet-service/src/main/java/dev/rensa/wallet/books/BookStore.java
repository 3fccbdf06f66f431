package dev.rensa.wallet.books;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Keeps the books of one network. Thread-safe. A method that takes the progress writes atomically, and writes nothing
 * if the progress has changed since it was read.
 */
public interface BookStore {

    /** Maximum number of keys of one {@link #covered}. */
    int MAX_KEYS = 500;

    /** The last block that the tracker has recorded. */
    Optional<FollowedBlock> followedTip(BlockHash network);

    /** Empty if there are no books of this network. */
    Optional<BookProgress> progress(BlockHash network);

    /** Replaces the books with empty ones, which cover all accounts. */
    void startOver(BlockHash network);

    /** The highest stored block that is not above a height. */
    BookBlock blockUpTo(long height);

    /**
     * Those of the keys whose postings are to be written.
     *
     * @param inSearch whether for the search through older blocks, or for new blocks
     */
    Set<PublicKey> covered(Collection<PublicKey> keys, boolean inSearch);

    /** Adds the next blocks. */
    void append(BookProgress progress, List<BookBlock> blocks, List<Posting> postings);

    /** Removes the blocks above a fork, with their entries. */
    void rewind(BookProgress progress, BookBlock fork);

    /** Continues after blocks that cannot be read. No account is covered from then on. */
    void skipTo(BookProgress progress, BookBlock block);

    /** Accounts of which it is unknown whether they have a past, the oldest first. */
    List<NewAccount> unchecked(int limit);

    /** Covers the unused accounts at once, and lets the others wait for a search. An account with books is never unused. */
    void check(BookProgress progress, List<PublicKey> unused, List<PublicKey> used);

    /** Begins a search for the accounts that wait; false if none does. */
    boolean beginSearch(BookProgress progress);

    /** Some of the accounts of the present search. */
    Set<PublicKey> searching(int limit);

    /** Continues the search after the block of these balances. Its other accounts wait for the next one. */
    void open(BookProgress progress, OpeningBalances opening);

    /** Adds what the search found in its next blocks. At the tip it ends, and its accounts are covered. */
    void appendFound(BookProgress progress, List<BookBlock> blocks, List<Posting> postings);

    /** Reads from one consistent state. */
    <T> T read(Function<BookReader, T> work);

    /** An account. It is derived if it is a further account of words that the wallet has. */
    record NewAccount(PublicKey key, boolean isDerived) {}
}
