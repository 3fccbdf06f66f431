package dev.rensa.wallet.key;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A wallet without its secret.
 *
 * @param label display name, 1 to 100 characters
 * @param reference the client's own name for it, unique among all wallets; only an erasure changes it
 * @param createdAtMillis milliseconds since 1970-01-01 UTC
 * @param watchOnly whether there is no secret: it shows balances and cannot pay
 * @param accounts at least one, in the order of their indexes; where a wallet with the secret took a watched account
 *     over, its index is missing
 */
public record Wallet(
        WalletId id,
        String label,
        @Nullable String reference,
        long createdAtMillis,
        boolean watchOnly,
        List<Account> accounts) {

    /** Longest label in characters. */
    public static final int MAX_LABEL_LENGTH = 100;

    /** Maximum number of accounts per wallet. Reading the balance needs one node request per account. */
    public static final int MAX_ACCOUNTS = 1000;

    /** Longest reference in characters. */
    public static final int MAX_REFERENCE_LENGTH = 255;

    public Optional<Account> account(int index) {
        return accounts.stream().filter(account -> account.index() == index).findFirst();
    }
}
