package dev.rensa.wallet.api.wallet;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TypedReference;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletName;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The wallets of customers. They share their routes with other wallets, and the shop keeps them. */
public interface CustomerDesk {

    /** A new wallet (201), or the one that has the same reference (200). */
    Response answer(WalletBodies.NewWallet request);

    /** Revokes all cards of a wallet. It joins the caller's transaction. */
    void revokeCards(WalletId wallet);

    /** Stores the lost customer with this reference, if the ledger knows one. */
    boolean bringBack(WalletName name, String reference);

    /** The spellings of the stored or lost wallets that a typed reference can mean. */
    List<String> spellingsOf(TypedReference reference, char[] passphrase);

    /** Whether an enroller has created a wallet. */
    boolean isEnrolled(WalletId wallet);

    /** The account that an administrator's customer gets. Nothing is stored. */
    PublicKey keyOf(String reference);

    /** Whether a wallet with this reference was erased, and no wallet has the reference since. */
    boolean isVacant(String reference);

    /** Whether an erased wallet had this reference, in any width. */
    boolean wasErased(String reference);

    /**
     * Another spelling of a new reference, which a stored, a lost or an erased wallet has, or else a line of an import.
     *
     * @param inTable the import's references with the same plain spelling
     */
    Optional<String> otherSpelling(String reference, List<String> inTable);

    /**
     * The accounts of the erased customers whom an earlier run of an import has paid, by their references.
     *
     * @param lines the reference in each line of the import's payout
     * @param erased those of the references that have no stored wallet, and of which {@link #wasErased} is true
     */
    Map<String, PublicKey> erasedAndPaid(Account issuer, String idempotencyKey, List<String> lines, Set<String> erased);

    /** Whether enrollers may serve a wallet. */
    boolean isOpenToEnrollers(WalletId wallet);

    /** Whether a till with a valid key sells for a wallet. */
    boolean hasTill(Wallet wallet);
}
