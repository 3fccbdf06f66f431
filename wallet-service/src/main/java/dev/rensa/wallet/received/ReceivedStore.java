package dev.rensa.wallet.received;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads received payments, which are written together with their blocks. Thread-safe. Every method throws
 * {@code DatabaseException} when the storage fails.
 */
public interface ReceivedStore {

    /** Maximum number of keys of one {@link #owners}. */
    int MAX_KEYS = 500;

    /**
     * Those of the keys that are accounts here.
     *
     * @param keys at most {@link #MAX_KEYS}
     */
    Map<PublicKey, Account> owners(Collection<PublicKey> keys);

    /** The search through older blocks that is under way, if one is. */
    Optional<SearchProgress> search(BlockHash network);

    /** Starts or restarts the search through older blocks. */
    void requestSearch(BlockHash network);

    /** Starts or restarts the search on every known network. */
    void requestSearches();

    /** Records that the chain must be asked which accounts of an imported wallet were used. */
    void requestAccountSearch(WalletId wallet);

    /** Up to 100 of the wallets for which that has not been done yet. */
    List<WalletId> unsearchedWallets();

    /** Records that all used accounts of a wallet were added. */
    void endAccountSearch(WalletId wallet);

    /** Whether there is any account that could have received something. */
    boolean hasAccounts();
}
