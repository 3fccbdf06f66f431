package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.shop.customer.Admissions;
import dev.rensa.wallet.shop.lostkey.LostKeyRecovery;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import dev.rensa.wallet.transfer.writer.Signer;
import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Finds earnings that the ledger has in another group, or from another issuer. Thread-safe. */
@Singleton
public final class ShopMatcher implements RequestMatcher {

    private final EarningStore earnings;
    private final ForgottenStore forgotten;
    private final Signer signer;

    public ShopMatcher(EarningStore earnings, ForgottenStore forgotten, Wallets wallets) {
        this.earnings = earnings;
        this.forgotten = forgotten;
        this.signer = new Signer(wallets);
    }

    /** All shared earnings have one mark, because nobody can repeat the choice of their lines. */
    @Override
    public String markedPart(String idempotencyKey) {
        return EarningKeys.withoutRandomEnd(idempotencyKey);
    }

    /**
     * Refunds, recoveries, admissions and promised points are planned from what the ledger has. Promised points have no
     * deadline.
     */
    @Override
    public boolean mayReuseKey(Transfer transfer) {
        String key = Objects.requireNonNullElse(transfer.request().idempotencyKey(), "");
        return SaleRefund.isOfTill(transfer)
                || key.startsWith(LostKeyRecovery.KEY)
                || key.startsWith(Admissions.KEY)
                || EarningKeys.isShared(key)
                || EarningKeys.isForwarded(key)
                || (EarningKeys.isSingle(key) && transfer.validUntilMillis() == 0);
    }

    @Override
    public Set<TransferId> repeating(List<Transfer> unsigned, boolean hasForgotten) {
        List<Transfer> all = unsigned.stream().filter(ShopMatcher::isEarning).toList();
        Set<TransferId> repeating = new HashSet<>(all.isEmpty() ? Set.of() : earnings.withForgottenLines(all));
        if (hasForgotten) {
            all.stream().filter(this::hasForgottenLine).map(Transfer::id).forEach(repeating::add);
        }
        return repeating;
    }

    @Override
    public long unexamined(BlockHash network) {
        return forgotten.unexamined(network);
    }

    private static boolean isEarning(Transfer transfer) {
        return EarningKeys.isShared(transfer)
                || EarningKeys.isSingle(transfer.request().idempotencyKey());
    }

    /** Searches the forgotten transactions with one issue, which are stored under its recipient. */
    private boolean hasForgottenLine(Transfer earning) {
        return earning.paidOperations().stream()
                .flatMap(each -> each instanceof Issue line
                        ? ForgottenSales.giving(forgotten, earning.network(), line)
                        : Stream.empty())
                .anyMatch(transaction -> EarningKeys.isShared(earning)
                        || !transaction.sender().equals(earning.sender())
                        || isShared(transaction, earning));
    }

    private boolean isShared(AssetTransaction transaction, Transfer own) {
        Account issuer = new Account(own.wallet(), own.payer().account(), own.sender(), 0, null);
        return signer.isSignedFor(issuer, EarningKeys.SHARED, transaction, own.network());
    }
}
