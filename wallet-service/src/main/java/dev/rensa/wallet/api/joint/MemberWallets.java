package dev.rensa.wallet.api.joint;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.wallet.CustomerDesk;
import dev.rensa.wallet.joint.JointAccounts;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.text.Normalizer;
import java.util.Locale;

/** Keeps wallets that belong to no member from becoming signers. */
@Singleton
final class MemberWallets {

    private static final int MAX_NAME = 32;

    private final WalletLookup lookup;
    private final Wallets wallets;
    private final CustomerDesk customers;
    private final JointAccounts accounts;

    MemberWallets(WalletLookup lookup, Wallets wallets, CustomerDesk customers, JointAccounts accounts) {
        this.lookup = lookup;
        this.wallets = wallets;
        this.customers = customers;
        this.accounts = accounts;
    }

    /** A wallet that may sign. One that has a joint account keeps that right, so an erasure locks no treasury. */
    Wallet get(String id) {
        Wallet wallet = lookup.wallet(id);
        WalletLookup.requireKeys(wallet);
        if (accounts.list().stream().noneMatch(account -> account.wallet().equals(wallet.id())) && isUnfit(wallet)) {
            throw new ProblemException(
                    WalletProblem.NOT_A_MEMBER,
                    "the wallet of a customer, an erased wallet and the faucet cannot sign for joint accounts:"
                            + " use a wallet whose recovery words the member keeps");
        }
        return wallet;
    }

    private boolean isUnfit(Wallet wallet) {
        String reference = wallet.reference();
        return wallet.id().equals(WalletId.FAUCET)
                || wallets.isErased(wallet.id())
                || customers.isEnrolled(wallet.id())
                || customers.isOpenToEnrollers(wallet.id())
                || (reference != null
                        && customers
                                .keyOf(reference)
                                .equals(wallet.accounts().getFirst().key()));
    }

    /** A wallet's label in the letters that a signer line permits. */
    static String signerName(Wallet wallet) {
        String name = Normalizer.normalize(wallet.label(), Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        String trimmed = name.substring(0, Math.min(name.length(), MAX_NAME)).replaceAll("^-|-$", "");
        return trimmed.isEmpty() ? "signer" : trimmed;
    }
}
