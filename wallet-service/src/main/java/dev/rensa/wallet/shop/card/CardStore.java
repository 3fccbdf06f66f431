package dev.rensa.wallet.shop.card;

import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import java.util.List;
import java.util.Optional;

/** Stores cards by the hashes of their codes, and which wallets enrollers have created. Thread-safe. */
public interface CardStore {

    void add(Card card, String hash);

    Optional<Card> find(String hash);

    /** The account from which a card spends; empty unless the card is valid. */
    Optional<Account> holder(String hash);

    /** Valid cards first, and the newest first among both kinds. */
    List<Card> list(WalletId wallet, int limit);

    /** False if the wallet has no valid card with this id. */
    boolean revoke(WalletId wallet, String id, long atMillis);

    /** Returns the number of cards that were valid. Other such calls for the wallet wait until the transaction ends. */
    int revokeAll(WalletId wallet, long atMillis);

    void markEnrolled(WalletId wallet, String actor);

    boolean isEnrolled(WalletId wallet);

    /** Permits enrollers to manage the cards of a wallet that none of them has created, or ends that. */
    void setOpenToEnrollers(WalletId wallet, boolean isOpen);

    /** Whether an enroller has created the wallet, or an administrator has permitted it. */
    boolean isOpenToEnrollers(WalletId wallet);

    /** Notes that the ledger knew a customer's account before the wallet was stored. */
    void markReturned(WalletId wallet);

    boolean hasReturned(WalletId wallet);
}
