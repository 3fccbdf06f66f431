package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows the sales that the ledger has and the database lacks. They can also appear after the recovery phase, for example
 * when a customer is enrolled again. Only that card waits for them. Thread-safe.
 */
@Singleton
public final class ForgottenSales {

    private final ForgottenStore forgotten;
    private final SaleStore sales;
    private final RefundStore refunds;
    private final TransferStore transfers;
    private final RecoveryPhase phase;

    public ForgottenSales(
            ForgottenStore forgotten,
            SaleStore sales,
            RefundStore refunds,
            TransferStore transfers,
            RecoveryPhase phase) {
        this.forgotten = forgotten;
        this.sales = sales;
        this.refunds = refunds;
        this.transfers = transfers;
        this.phase = phase;
    }

    /** Whether no transaction of a card is left that could turn out to be a sale, its points or its refund. */
    boolean areExamined(BlockHash network, PublicKey holder) {
        return !forgotten.exist(network) || !forgotten.hasUnexamined(network, holder);
    }

    /** Refuses while a stored sale may lack points or refunds that the ledger has. */
    void requireWhole(Sale sale) {
        // A further refund does not change the answer to a repetition.
        phase.require(() -> isWhole(sale.terms()) && (sale.hasRefund() || !hasUnreadRefund(sale)));
    }

    /**
     * The refund of an issuer whose key the wallet lacks is no forgotten transaction, so {@link #isWhole} misses it. One
     * that names a shared earning counts for all sales of that earning.
     */
    private boolean hasUnreadRefund(Sale sale) {
        List<TransactionId> ids = Stream.concat(sale.parts().stream().map(Sale.Part::step), Stream.of(sale.earning()))
                .filter(SaleStep::isFinal)
                .flatMap(step -> Optional.ofNullable(step.transfer()).flatMap(transfers::find).stream())
                .flatMap(transfer -> transfer.transactions().stream())
                .map(Transaction::id)
                .toList();
        return refunds.hasUnread(sale.terms().network(), sale.terms().asset(), ids);
    }

    /** The ids of those sales that a block has undone in a way that they do not show yet. */
    Set<String> withUnreadRefunds(List<Sale> all) {
        return all.isEmpty() || !refunds.hasAnyUnread(all.getFirst().terms().network())
                ? Set.of()
                : all.stream()
                        .filter(this::hasUnreadRefund)
                        .map(sale -> sale.terms().id())
                        .collect(Collectors.toSet());
    }

    /** A refund needs less, because it reads the earlier refunds itself. Refuses without waiting. */
    void requireReturned(Sale.Terms sale) {
        phase.requireNow(isBack(sale));
    }

    /** Waits briefly. The caller must not hold the card's lock, because the job of returning sales needs it. */
    void awaitReturned(Sale.Terms sale) {
        var _ = phase.await(() -> isBack(sale));
    }

    private boolean isBack(Sale.Terms sale) {
        return areExamined(sale.network(), sale.holder()) && !sales.isReturning(sale.id());
    }

    boolean isWhole(Sale.Terms sale) {
        return areExamined(sale.network(), sale.holder())
                && sales.awaitingRefunds(List.of(sale.id())).isEmpty();
    }

    /** Empty only if the sale cannot return any more. */
    Optional<Sale> find(BlockHash network, PublicKey shop, String order) {
        String id = Sale.id(network, shop, order);
        return phase.find(() -> sales.find(id)).or(() -> {
            phase.require(() -> forgotten.listUnexamined(network).stream().noneMatch(each -> names(each, order)));
            return sales.find(id);
        });
    }

    /** Every memo of a sale begins with its order number. */
    private static boolean names(Transaction transaction, String order) {
        return transaction instanceof AssetTransaction it
                && it.operations().stream().anyMatch(each -> (each.memo() + " ").startsWith(order + " "));
    }

    boolean haveGivenPoints(Sale.Terms sale) {
        return issues(sale).findAny().isPresent();
    }

    /** Refuses points that another issuer has given. The writer recognises only the transactions of the same sender. */
    void requireUngiven(Sale.Terms sale, Supplier<PublicKey> issuer) {
        issues(sale)
                .filter(each -> !each.sender().equals(issuer.get()))
                .findAny()
                .ifPresent(given -> {
                    throw new TransferRefusedException(
                            WalletProblem.ORDER_PAID,
                            "a former issuer has given the points of order " + sale.order() + " in transaction "
                                    + given.id().toHex() + ": do not charge this sale again");
                });
    }

    private Stream<AssetTransaction> issues(Sale.Terms sale) {
        return forgotten.exist(sale.network())
                ? giving(forgotten, sale.network(), Earnings.issue(sale))
                : Stream.empty();
    }

    /** The forgotten transactions that begin with an issue to the same holder, and have given these points. */
    static Stream<AssetTransaction> giving(ForgottenStore forgotten, BlockHash network, Issue promised) {
        return forgotten.with(network, promised.recipient()).stream()
                .flatMap(each -> each instanceof AssetTransaction it ? Stream.of(it) : Stream.empty())
                .filter(each -> each.operations().stream().anyMatch(line -> gives(line, promised)));
    }

    /** The issues of release 0.4 name no shop. Tills are not compared, because a sale can return without its till. */
    private static boolean gives(AssetOperation line, Issue promised) {
        Optional<PublicKey> shop = ShopMark.in(line).map(ShopMark::shop);
        return line instanceof Issue paid
                && paid.recipient().equals(promised.recipient())
                && paid.asset().equals(promised.asset())
                && paid.amount() == promised.amount()
                && ShopMark.plainMemo(paid).equals(ShopMark.plainMemo(promised))
                && (shop.isEmpty() || shop.equals(ShopMark.in(promised).map(ShopMark::shop)));
    }
}
