package dev.rensa.wallet.api.wallet;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Holds;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows wallets and their accounts. */
@Singleton
public final class WalletPresenter {

    private final Presenter presenter;

    WalletPresenter(Presenter presenter) {
        this.presenter = presenter;
    }

    public WalletViews.WalletView wallet(Wallet wallet, @Nullable String mnemonic) {
        return wallet(wallet, mnemonic, List.of(), null, null);
    }

    /** A wallet with what a node says of each of its accounts, in their order. */
    WalletViews.WalletView wallet(Wallet wallet, List<AccountView> seen, List<Holds.Sums> reserved) {
        Long held = reserved.stream().allMatch(Holds.Sums::complete)
                ? reserved.stream().map(sums -> sums.of(AssetId.ZERO)).reduce(0L, Math::addExact)
                : null;
        return wallet(wallet, null, seen, null, held);
    }

    /** The view has no balances if {@code seen} is empty. */
    private WalletViews.WalletView wallet(
            Wallet wallet,
            @Nullable String mnemonic,
            List<AccountView> seen,
            @Nullable String balanceProblem,
            @Nullable Long held) {
        List<WalletViews.WalletAccountView> accounts = new ArrayList<>();
        for (Account account : wallet.accounts()) {
            accounts.add(account(account, wallet.watchOnly(), seen.isEmpty() ? null : seen.get(accounts.size())));
        }
        Long balance =
                seen.stream().map(AccountView::balance).reduce(Math::addExact).orElse(null);
        return new WalletViews.WalletView(
                wallet.id().value(),
                wallet.label(),
                wallet.reference(),
                wallet.createdAtMillis(),
                wallet.watchOnly(),
                presenter.address(wallet.accounts().getFirst().key()),
                mnemonic,
                null,
                balance,
                balance == null ? null : Amount.ofMon(balance).toCoins(),
                seen.stream()
                        .map(AccountView::pendingBalance)
                        .reduce(Math::addExact)
                        .orElse(null),
                balanceProblem,
                accounts,
                held,
                null);
    }

    WalletViews.WalletView walletWithoutBalance(Wallet wallet, String problem) {
        return wallet(wallet, null, List.of(), problem, null);
    }

    WalletViews.WalletAccountView account(Account account, boolean watchOnly, @Nullable AccountView seen) {
        return new WalletViews.WalletAccountView(
                account.index(),
                account.label(),
                presenter.address(account.key()),
                account.key().toHex(),
                watchOnly ? null : account.path(),
                account.createdAtMillis(),
                seen == null ? null : seen.balance(),
                seen == null ? null : Amount.ofMon(seen.balance()).toCoins(),
                seen == null ? null : seen.pendingBalance(),
                seen == null ? null : seen.nextNonce());
    }

    /** Prefix of the network's addresses. */
    String prefix() {
        return presenter.prefix();
    }
}
