package dev.rensa.wallet.shop.sale.restore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.PartMemo;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.shop.sale.EarningKeys;
import dev.rensa.wallet.shop.sale.Earnings;
import dev.rensa.wallet.shop.sale.ForwardedIssue;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import dev.rensa.wallet.transfer.writer.Signer;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the sales behind forgotten transactions. Thread-safe. */
@Singleton
public final class SaleEvidence {

    /** Each attempt to give points has its own key. Only a refusal by the ledger after signing uses one up. */
    private static final int MAX_ATTEMPTS = 20;

    private final WalletStore wallets;
    private final Signer signer;
    private final ForgottenStore forgotten;

    public SaleEvidence(WalletStore wallets, Wallets keys, ForgottenStore forgotten) {
        this.wallets = wallets;
        this.signer = new Signer(keys);
        this.forgotten = forgotten;
    }

    /**
     * A transaction that was signed for a sale.
     *
     * @param request the whole redemption or the issue, as the sale has ordered it
     * @param key the idempotency key of that request
     */
    record Signed(PublicKey shop, AssetTransaction transaction, Account from, Movement request, String key) {}

    /** The forgotten transactions of one sale. It has at least one of them. */
    record Trace(Account holder, String order, Optional<Signed> spending, Optional<Signed> earning) {

        Signed first() {
            return spending.or(() -> earning).orElseThrow();
        }
    }

    /**
     * Empty if the transaction is of no sale, or if the customer has no wallet here.
     *
     * @param shops where to look for an issue that names no shop, as those of release 0.4 do
     */
    Optional<Trace> of(BlockHash network, Transaction transaction, Set<PublicKey> shops) {
        return read(network, transaction, shops).flatMap(found -> {
            PublicKey holder = holderIn(transaction);
            String order = orderIn(found.request());
            Set<PublicKey> shop = Set.of(found.shop());
            List<Signed> all = Stream.concat(
                            forgotten.between(network, holder, shop).stream(), forgotten.with(network, holder).stream())
                    .filter(each -> holderIn(each).equals(holder))
                    .filter(each -> first(each).map(SaleEvidence::orderIn).equals(Optional.of(order)))
                    .flatMap(each -> read(network, each, shop).stream())
                    .filter(each -> each.shop().equals(found.shop()))
                    .toList();
            return payer(holder)
                    .filter(_ -> !all.isEmpty())
                    .map(account -> new Trace(account, order, any(all, Redeem.class), any(all, Issue.class)));
        });
    }

    private static Optional<Signed> any(List<Signed> all, Class<? extends Movement> kind) {
        return all.stream().filter(each -> kind.isInstance(each.request())).findFirst();
    }

    private Optional<Signed> read(BlockHash network, Transaction transaction, Set<PublicKey> shops) {
        if (!(transaction instanceof AssetTransaction signed)
                || signed.operations().isEmpty()) {
            return Optional.empty();
        }
        return switch (signed.operations().getFirst()) {
            case Redeem lot -> payer(signed.sender()).flatMap(from -> spending(network, signed, from, lot));
            case Issue issue -> payer(signed.sender()).flatMap(from -> earning(network, signed, from, issue, shops));
            default -> Optional.empty();
        };
    }

    private Optional<Signed> spending(BlockHash network, AssetTransaction signed, Account from, Redeem lot) {
        String order = orderIn(lot);
        String key = Sale.SPENDING_KEY + Sale.id(network, lot.shop(), order);
        Optional<PartMemo> part = PartMemo.parse(lot.memo());
        if (!signer.isSignedFor(from, part.map(it -> it.key(key)).orElse(key), signed, network)) {
            return Optional.empty();
        }
        long units = part.map(PartMemo::total)
                .orElseGet(() -> signed.operations().stream()
                        .mapToLong(each -> each instanceof Redeem it ? it.amount() : 0)
                        .sum());
        Redeem whole = new Redeem(lot.asset(), lot.shop(), Placeholders.NO_LOT, units, order);
        return Optional.of(new Signed(lot.shop(), signed, from, whole, key));
    }

    private Optional<Signed> earning(
            BlockHash network, AssetTransaction signed, Account from, Issue issue, Set<PublicKey> shops) {
        Optional<ShopMark> mark = ShopMark.in(issue);
        for (PublicKey shop : mark.map(it -> Set.of(it.shop())).orElse(shops)) {
            for (int attempt = 1; attempt <= (mark.isPresent() ? MAX_ATTEMPTS : 1); attempt++) {
                String key = Earnings.key(Sale.id(network, shop, orderIn(issue)), attempt);
                if (signer.isSignedFor(from, key, signed, network)) {
                    return Optional.of(new Signed(shop, signed, from, issue, key));
                }
            }
        }
        return Optional.empty();
    }

    /** The issuer that has signed a transaction as shared or forwarded earnings, if one has. */
    Optional<Account> issuerOfLines(BlockHash network, Transaction transaction) {
        if (!(transaction instanceof AssetTransaction signed)) {
            return Optional.empty();
        }
        return first(signed)
                .flatMap(line -> Sale.idIn(network, line))
                .flatMap(_ -> payer(signed.sender()))
                .filter(from -> signer.isSignedFor(from, keyOfLines(network, signed), signed, network));
    }

    /** How the idempotency key of such a transaction begins. */
    static String keyOfLines(BlockHash network, AssetTransaction signed) {
        return ForwardedIssue.promisedIn(signed.operations())
                .flatMap(promised -> Sale.idIn(network, promised))
                .map(EarningKeys::forwarded)
                .orElse(EarningKeys.SHARED);
    }

    /** An account from which this service can pay. */
    Optional<Account> payer(PublicKey key) {
        return wallets.payerOf(key).flatMap(wallets::find).stream()
                .flatMap(wallet -> wallet.accounts().stream())
                .filter(account -> account.key().equals(key))
                .findFirst();
    }

    /** The customer, if the transaction is a sale or a refund. */
    static PublicKey holderIn(Transaction transaction) {
        return first(transaction).filter(Redeem.class::isInstance).isPresent()
                ? transaction.sender()
                : Counterparties.first(transaction);
    }

    /** Every memo of a sale and of its refunds begins with the order number. */
    static String orderIn(AssetOperation operation) {
        return operation.memo().split(" ", 2)[0];
    }

    private static Optional<AssetOperation> first(Transaction transaction) {
        return transaction instanceof AssetTransaction it
                ? it.operations().stream().findFirst()
                : Optional.empty();
    }
}
