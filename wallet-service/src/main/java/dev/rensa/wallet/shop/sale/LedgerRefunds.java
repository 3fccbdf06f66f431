package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.LotSums;
import dev.rensa.wallet.asset.NamedSale;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.asset.SaleRefunds;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.payment.RefundPreparer;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.shop.sale.RefundStore.Addition;
import dev.rensa.wallet.shop.sale.RefundStore.Holding;
import dev.rensa.wallet.shop.sale.SaleRefund.Rest;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.writer.RefundLimit;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a sale the refunds and revocations that blocks have and its record lacks. The issuer has ordered them as
 * operations, another service has, or the database has forgotten them. Thread-safe.
 */
@Singleton
public final class LedgerRefunds {

    private final RecoveryPhase phase;
    private final SaleStore sales;
    private final RefundStore store;
    private final TransferStore transfers;
    private final ChainStore chainStore;
    private final ForgottenStore forgotten;
    private final RefundPreparer preparer;
    private final AccountViews accounts;
    private final PaymentLists payments;
    private final Assets assets;
    private final Nodes nodes;

    public LedgerRefunds(
            SaleStore sales,
            RefundStore store,
            TransferStore transfers,
            ChainStore chainStore,
            ForgottenStore forgotten,
            RefundPreparer preparer,
            AccountViews accounts,
            PaymentLists payments,
            Assets assets,
            Nodes nodes,
            RecoveryPhase phase) {
        this.phase = phase;
        this.sales = sales;
        this.store = store;
        this.transfers = transfers;
        this.chainStore = chainStore;
        this.forgotten = forgotten;
        this.preparer = preparer;
        this.accounts = accounts;
        this.payments = payments;
        this.assets = assets;
        this.nodes = nodes;
    }

    /**
     * Stores what is missing, and returns the whole sale.
     *
     * @param mustKnowAll whether to refuse if no node knows all refunds. Points may return only after such a call
     */
    Sale complete(Sale known, boolean mustKnowAll) {
        Sale.Terms terms = known.terms();
        AssetDefinition asset = assets.definition(terms.asset());
        SaleTransfers own = SaleTransfers.of(known, transfers);
        for (Transfer transfer : own.all()) {
            if (mustKnowAll && own.spendings().contains(transfer)) {
                preparer.noteAll(asset, transfer);
            } else {
                preparer.noteKnown(asset.id(), SaleTransfers.idOf(transfer));
            }
        }
        long followed = followedHeight(terms.network());
        List<ReversalView> mined = chainStore.reversalsOf(terms.network(), asset.id(), own.ids());
        // A till's refund is stored before it is sent. So the sale, which is read last, has each one of those blocks.
        Sale sale = sales.find(terms.id()).orElseThrow();
        for (Mined missing : inLedgerOrder(terms.network(), missing(sale, own, mined))) {
            if (known.awaited().isPresent()
                    || sale.refunds().stream().anyMatch(each -> each.step().isPending())) {
                // That transfer may come from a backup, and be this very transaction or one that it undoes.
                throw new TransferRefusedException(WalletProblem.BUSY, "a transfer of this sale is open: try again");
            }
            Holding holding = Holding.of(terms);
            ForgottenRefund forgottenRefund = read(sale, own, asset, missing);
            // What it has taken back can be read only with the lot of the earning, which has yet to return.
            phase.requireNow(!(known.owesPoints() && forgottenRefund.undoesEarning(sale)));
            if (forgottenRefund.memo(sale, own.ids()).map(RefundMemo::sums).isPresent()) {
                // These sums may include an earlier empty reversal. Nodes do not list those, so only blocks show them.
                phase.requireNow(missing.sums().height() <= followed);
            }
            List<PublicKey> accounts = accountsOf(holding);
            Map<String, List<SaleRefund>> bySale = new HashMap<>();
            accounts.forEach(account -> bySale.putAll(store.refunds(holding.in(account))));
            SaleRefund refund = forgottenRefund.of(sale, own, accounts, shiftFor(bySale, sale, own));
            if (refund.refunded() > 0 || refund.takenBack() > 0 || refund.kept() > 0) {
                Addition found = new Addition(sale, refund);
                sales.useWith(
                        DailyLimits.ofForgotten(sale, refund, forgottenRefund.memo(sale, own.ids())),
                        () -> store.add(holding, null, List.of(found)));
                sale = sale.with(refund);
            }
        }
        return sale;
    }

    /**
     * Searches the refunds that were stored without their operations for the one of a request.
     *
     * @throws ProblemException if such a refund still cannot be read
     */
    Optional<SaleRefund> unreadOf(Sale sale, String requestId) {
        return sale.refunds().stream()
                .filter(each -> !each.step().isFailed() && ForgottenRefund.wasUnread(sale, each))
                .filter(each -> readAgain(sale, each).stream()
                        .flatMap(operation -> RefundMemo.in(operation, sale).stream())
                        .anyMatch(memo -> memo.id().equals(requestId)))
                .findFirst();
    }

    private List<AssetOperation> readAgain(Sale sale, SaleRefund refund) {
        return minedAs(sale, Objects.requireNonNull(refund.origin().forgottenTransaction()))
                .map(mined -> operationsIn(sale.terms().network(), mined))
                .filter(operations -> !operations.isEmpty())
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.HISTORY_MISSING,
                        "order " + sale.terms().order() + " has a refund whose block no node has, and this request may"
                                + " repeat it: add an archive node, or undo all of the sale"));
    }

    /** The part of a card's shift that concerns a sale. Takes all refunds of the card. */
    LotSums shiftFor(Map<String, List<SaleRefund>> bySale, Sale sale, SaleTransfers own) {
        LotSums all = SaleRefund.Effect.sum(bySale.values().stream().flatMap(List::stream))
                .shift();
        return RefundLots.shiftFor(all, shiftsSince(bySale, sale, own));
    }

    /** The shifts of the refunds after a sale. Within its day, the ledger gives the order. */
    private List<LotSums> shiftsSince(Map<String, List<SaleRefund>> bySale, Sale sale, SaleTransfers own) {
        Day day = sale.terms().day();

        return bySale.entrySet().stream()
                .flatMap(rows -> rows.getValue().stream()
                        .filter(each -> each.step().isFinal() && !each.day().isBefore(day))
                        .filter(each -> day.isBefore(each.day()) || !precedes(rows.getKey(), each, sale, own)))
                .map(each -> each.effect().shift())
                .toList();
    }

    /** Whether the ledger has a refund before the first transfer of another sale. False if that is not known. */
    private boolean precedes(String refundedSale, SaleRefund refund, Sale sale, SaleTransfers own) {
        Transfer sold = own.all().stream().findFirst().orElse(null);
        Long soldAt = sold == null ? null : sold.height();
        if (sold == null || soldAt == null) {
            return false;
        }
        long height = heightOf(refundedSale, refund).orElse(Long.MAX_VALUE);
        if (height != soldAt) {
            return height < soldAt;
        }
        // A transfer does not store its position, but the payment that the shop or the card has received does.
        Sale.Terms terms = sale.terms();
        Hash received = ReceivedAssets.idOf(
                SaleTransfers.idOf(sold), own.spendings().isEmpty() ? terms.holder() : terms.shop());
        int soldAs = payments.findReceived(terms.network(), received)
                .map(ReceivedPayment::position)
                .orElse(0);
        Set<TransactionId> named = SaleTransfers.of(sales.find(refundedSale).orElseThrow(), transfers)
                .ids();
        return Optional.ofNullable(refund.origin().forgottenTransaction())
                .or(() -> Optional.ofNullable(refund.step().transfer())
                        .flatMap(transfers::find)
                        .map(SaleTransfers::idOf))
                .flatMap(id -> chainStore.positionOf(terms.network(), terms.asset(), named, id))
                .filter(position -> position < soldAs)
                .isPresent();
    }

    /**
     * Whether blocks have refunded all that a sale has spent, also if its record lacks that.
     *
     * @param asksNodes false if the blocks that the wallet has read are enough
     */
    boolean isRefunded(Sale sale, boolean asksNodes) {
        Sale.Terms terms = sale.terms();
        SaleTransfers own = SaleTransfers.of(sale, transfers);
        if (asksNodes) {
            own.spendings().forEach(each -> preparer.noteKnown(terms.asset(), SaleTransfers.idOf(each)));
        }
        List<ReversalView> mined = chainStore.reversalsOf(terms.network(), terms.asset(), own.ids());
        return mined.stream().mapToLong(ReversalView::refunded).sum() >= terms.spent();
    }

    /** Release 0.4 stored what it found without the transaction. Those amounts stand for the oldest ones. */
    private List<ReversalView> missing(Sale sale, SaleTransfers own, List<ReversalView> mined) {
        Set<TransactionId> ordered = new HashSet<>();
        Rest unnamed = Rest.NONE;
        for (SaleRefund refund : sale.refunds()) {
            TransferId transfer = refund.step().transfer();
            if (transfer != null) {
                transfers.find(transfer).ifPresent(it -> it.transactions().forEach(each -> ordered.add(each.id())));
            } else if (refund.origin().forgottenTransaction() == null) {
                unnamed = new Rest(unnamed.spent() + refund.refunded(), unnamed.earned() + refund.takenBack());
            }
        }
        List<ReversalView> missing = new ArrayList<>();
        for (ReversalView all : mined) {
            TransactionId id = TransactionId.fromHex(all.transaction());
            ReversalView each = ordered.contains(id) ? null : shareOf(sale, own, all);
            if (each != null) {
                Rest more = new Rest(each.refunded(), each.revoked()).minus(unnamed.spent(), unnamed.earned());
                unnamed = unnamed.minus(each.refunded(), each.revoked());
                // After a restore, the spending and the earning of a sale return one after the other.
                long refunded = hasRestored(sale, id, SaleRefund::refunded) ? 0 : more.spent();
                long revoked = hasRestored(sale, id, SaleRefund::takenBack) ? 0 : more.earned();
                if (refunded > 0 || revoked > 0 || (movesNothing(each) && !hasRestored(sale, id, SaleRefund::kept))) {
                    missing.add(new ReversalView(each.transaction(), each.height(), refunded, revoked));
                }
            }
        }
        return missing;
    }

    /** Each memo has the sums so far, and the refunds of a sale can share a block after the ledger has gone back. */
    private List<Mined> inLedgerOrder(BlockHash network, List<ReversalView> reversals) {
        if (reversals.isEmpty()) {
            return List.of();
        }
        CanonicalChain chain = chain();
        Map<Long, Optional<Block>> blocks = new HashMap<>();
        List<Mined> all = new ArrayList<>();
        for (ReversalView sums : reversals) {
            Optional<Block> block = blocks.computeIfAbsent(sums.height(), height -> block(chain, height));
            Optional<AssetTransaction> transaction = transactionIn(network, block, sums);
            if (transaction.isEmpty() && movesNothing(sums) && !chain.everyNodeAnswered()) {
                // Such a refund has only its memo. The sale would keep no trace of it, and accept its request again.
                throw new NodeUnavailableException("block " + sums.height() + " has a refund of this sale, and only a"
                        + " node that does not answer can still have it: start or remove that node. "
                        + nodes.reasons());
            }
            all.add(new Mined(sums, block, transaction));
        }
        return all.stream()
                .collect(Collectors.groupingBy(each -> each.sums().height(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(LedgerRefunds::inBlockOrder)
                .toList();
    }

    /** Without the block, nonces order the transactions of one issuer. Otherwise the stored positions give the order. */
    private static Stream<Mined> inBlockOrder(List<Mined> ofBlock) {
        Set<Optional<PublicKey>> senders = ofBlock.stream()
                .map(each -> each.transaction().map(AssetTransaction::sender))
                .collect(Collectors.toSet());
        return ofBlock.getFirst().block().isPresent() || senders.size() == 1
                ? ofBlock.stream().sorted(Comparator.comparingLong(Mined::place))
                : ofBlock.stream();
    }

    private record Mined(ReversalView sums, Optional<Block> block, Optional<AssetTransaction> transaction) {

        /** The position in its block, or without the block its nonce. */
        long place() {
            return transaction
                    .map(found -> block.map(it -> (long) it.transactions().indexOf(found))
                            .orElseGet(found::nonce))
                    .orElse(Long.MAX_VALUE);
        }

        List<AssetOperation> operations() {
            return transaction.map(AssetTransaction::operations).orElse(List.of());
        }
    }

    private static boolean movesNothing(ReversalView sums) {
        return sums.refunded() == 0 && sums.revoked() == 0;
    }

    private static boolean hasRestored(Sale sale, TransactionId id, ToLongFunction<SaleRefund> amount) {
        return sale.refunds().stream()
                .anyMatch(each -> id.equals(each.origin().forgottenTransaction()) && amount.applyAsLong(each) > 0);
    }

    /**
     * What a transaction has undone of this sale; null if it concerns only others. The sums for a shared earning are
     * those of all its sales. Without the block, they count for the sale whose spending the transaction names too.
     */
    private @Nullable ReversalView shareOf(Sale sale, SaleTransfers own, ReversalView all) {
        if (own.sharedIds().isEmpty()) {
            return all;
        }
        Sale.Terms terms = sale.terms();
        List<AssetOperation> operations = operationsIn(terms.network(), all);
        if (operations.isEmpty()) {
            Set<TransactionId> spent = new SaleTransfers(own.spendings(), null).ids();
            boolean namesSpending = chainStore.reversalsOf(terms.network(), terms.asset(), spent).stream()
                    .anyMatch(each -> each.transaction().equals(all.transaction()));
            return namesSpending ? all : null;
        }
        Set<TransactionId> ids = own.ids();
        List<AssetOperation> undoing = own.withoutOtherSales(operations, sale, accountsOf(Holding.of(terms))).stream()
                .filter(each -> each.asset().equals(terms.asset()))
                .filter(each -> NamedSale.in(each).filter(ids::contains).isPresent())
                .toList();
        long refunded = LotSums.of(SaleTransfers.only(Refund.class, undoing)).total();
        long revoked = LotSums.of(SaleTransfers.only(Revoke.class, undoing)).total();
        return undoing.isEmpty() ? null : new ReversalView(all.transaction(), all.height(), refunded, revoked);
    }

    private List<AssetOperation> operationsIn(BlockHash network, ReversalView sums) {
        return transactionIn(network, block(chain(), sums.height()), sums)
                .map(AssetTransaction::operations)
                .orElse(List.of());
    }

    /** A node may delete a block after the wallet has stored its forgotten transactions. */
    private Optional<AssetTransaction> transactionIn(BlockHash network, Optional<Block> block, ReversalView sums) {
        TransactionId id = TransactionId.fromHex(sums.transaction());
        return block.map(Block::transactions).orElseGet(() -> forgotten.byId(network, List.of(id))).stream()
                .flatMap(each ->
                        each instanceof AssetTransaction it && it.id().equals(id) ? Stream.of(it) : Stream.empty())
                .findFirst();
    }

    /** Without its block, a transaction counts today, and may have only its sums. */
    private ForgottenRefund read(Sale sale, SaleTransfers own, AssetDefinition asset, Mined mined) {
        ReversalView sums = mined.sums();
        TransactionId id = TransactionId.fromHex(sums.transaction());
        List<AssetOperation> operations =
                own.withoutOtherSales(mined.operations(), sale, accountsOf(Holding.of(sale.terms())));
        long millis = mined.block()
                .filter(_ -> !operations.isEmpty())
                .map(it -> it.header().timestampMillis())
                .orElseGet(() -> assets.lots(asset.creator(), asset.id()).timeMillis());
        return new ForgottenRefund(id, asset.dayAt(millis), millis, sums.refunded(), sums.revoked(), operations);
    }

    private CanonicalChain chain() {
        return nodes.chain().orElseThrow(() -> new NodeUnavailableException(nodes.reasons()));
    }

    private static Optional<Block> block(CanonicalChain chain, long height) {
        try {
            return Optional.of(chain.block(height)
                    .orElseThrow(() -> new NodeUnavailableException("the best node lacks block " + height)));
        } catch (UnknownHistoryException e) {
            return Optional.empty();
        }
    }

    /** An account, and those to which recoveries have moved its points. */
    private List<PublicKey> accountsOf(Holding holding) {
        List<PublicKey> all = new ArrayList<>();
        Optional<PublicKey> next = Optional.of(holding.account());
        while (next.isPresent() && !all.contains(next.get())) {
            all.add(next.get());
            next = store.successor(holding.in(next.get())).map(RefundStore.Successor::account);
        }
        return all;
    }

    /** The sales that a transaction undoes by naming another one. Only a shared earning has several. */
    List<Sale> salesOf(RefundStore.Named named) {
        Optional<Sale> first = saleOf(named);
        if (first.isEmpty()
                || !SaleTransfers.of(first.get(), transfers).sharedIds().contains(named.sale())) {
            return first.stream().toList();
        }
        Holding holding = named.holding();
        Stream<Sale> others = chainStore.reversalsOf(holding.network(), holding.asset(), Set.of(named.sale())).stream()
                .filter(each -> each.transaction().equals(named.reversal().toHex()))
                .flatMap(each -> SaleTransfers.only(Revoke.class, operationsIn(holding.network(), each)).stream())
                .filter(each ->
                        each.sale().equals(named.sale()) && !each.holder().equals(holding.account()))
                .map(Revoke::holder)
                .distinct()
                .flatMap(holder -> saleWith(holding.in(holder), named.sale()).stream());
        return Stream.concat(first.stream(), others).toList();
    }

    /** The sale that a reversal names, if a till has made it. A refund can go to another account than the payer's. */
    private Optional<Sale> saleOf(RefundStore.Named named) {
        Holding holding = named.holding();
        return saleWith(holding, named.sale())
                .or(() -> preparer.payer(assets.definition(holding.asset()), named.sale())
                        .filter(payer -> !payer.equals(holding.account()))
                        .flatMap(payer -> saleWith(holding.in(payer), named.sale())));
    }

    private Optional<Sale> saleWith(Holding holding, TransactionId id) {
        return store.sales(holding).stream()
                .flatMap(each -> sales.find(each).stream())
                .filter(sale -> SaleTransfers.of(sale, transfers).ids().contains(id))
                .findFirst();
    }

    /** The lots of a spending that no block has refunded. The latest ones return first. */
    LotSums unrefunded(AssetId asset, Transfer spending) {
        SaleRefunds refunds = chainStore.refundsOf(spending.network(), asset, SaleTransfers.idOf(spending));
        return SaleTransfers.lotsOf(spending).earliest(RefundLimit.left(refunds, List.of()));
    }

    /** The height of a refund's block. Empty if it names no transaction. */
    Optional<Long> heightOf(String saleId, SaleRefund refund) {
        TransactionId transaction = refund.origin().forgottenTransaction();
        if (transaction == null) {
            return Optional.ofNullable(refund.step().transfer())
                    .flatMap(transfers::find)
                    .map(Transfer::height);
        }
        return minedAs(sales.find(saleId).orElseThrow(), transaction).map(ReversalView::height);
    }

    private Optional<ReversalView> minedAs(Sale sale, TransactionId transaction) {
        Set<TransactionId> ids = SaleTransfers.of(sale, transfers).ids();
        return chainStore.reversalsOf(sale.terms().network(), sale.terms().asset(), ids).stream()
                .filter(each -> each.transaction().equals(transaction.toHex()))
                .findFirst();
    }

    /** The height of the last block that the database has. */
    long followedHeight(BlockHash network) {
        return chainStore.followedHeight(network);
    }

    /** Refuses while the issuer has transactions that the wallet has not read. */
    void requireRead(BlockHash network, PublicKey issuer) {
        AccountView view = accounts.get(issuer);
        phase.require(() -> !chainStore.isBehind(network, issuer, view));
    }
}
