package dev.rensa.wallet.api.common;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;

/** Finds the wallet and the account that a request names, or answers with a problem. */
@Singleton
public final class WalletLookup {

    private final Wallets wallets;

    WalletLookup(Wallets wallets) {
        this.wallets = wallets;
    }

    public Wallet wallet(String id) {
        return wallets.find(new WalletId(id)).orElseThrow(WalletLookup::unknownWallet);
    }

    /** The wallet that is to pay a transfer from one of its accounts. */
    public Wallet payer(String id, int account) {
        return wallets.payer(new WalletId(id), account).orElseThrow(WalletLookup::unknownWallet);
    }

    public static ProblemException unknownWallet() {
        return new ProblemException(WalletProblem.UNKNOWN_WALLET, "no wallet has this id: see GET /wallets");
    }

    public static Account account(Wallet wallet, int index) {
        return wallet.account(index)
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.UNKNOWN_ACCOUNT,
                        "wallet " + wallet.id() + " has " + wallet.accounts().size()
                                + " accounts, counted from 0; account " + index + " does not exist"));
    }

    /** Refuses what a wallet without keys cannot do. */
    public static void requireKeys(Wallet wallet) {
        if (wallet.watchOnly()) {
            throw new ProblemException(
                    WalletProblem.WATCH_ONLY, "wallet " + wallet.id() + " is watch-only: it has no keys");
        }
    }

    /** The account that is to pay. Its wallet must have keys. */
    public static Account payingAccount(Wallet wallet, int index) {
        requireKeys(wallet);
        return account(wallet, index);
    }
}
