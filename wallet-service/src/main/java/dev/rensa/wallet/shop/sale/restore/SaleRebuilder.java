package dev.rensa.wallet.shop.sale.restore;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.PlanningInput;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.sale.EarningKeys;
import dev.rensa.wallet.shop.sale.EarningStore;
import dev.rensa.wallet.shop.sale.LimitKind;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleStore;
import dev.rensa.wallet.shop.sale.Seller;
import dev.rensa.wallet.shop.sale.TillTag;
import dev.rensa.wallet.shop.sale.restore.SaleEvidence.Signed;
import dev.rensa.wallet.shop.sale.restore.SaleEvidence.Trace;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Stores a sale with the transfers of its forgotten transactions. Each step can be repeated. Thread-safe. */
@Singleton
public final class SaleRebuilder {

    private final SaleStore store;
    private final EarningStore earnings;
    private final ReturnStore returns;
    private final ChainStore chainStore;
    private final AssetOrders orders;
    private final Assets assets;
    private final Nodes nodes;

    public SaleRebuilder(
            SaleStore store,
            EarningStore earnings,
            ReturnStore returns,
            ChainStore chainStore,
            AssetOrders orders,
            Assets assets,
            Nodes nodes) {
        this.store = store;
        this.earnings = earnings;
        this.returns = returns;
        this.chainStore = chainStore;
        this.orders = orders;
        this.assets = assets;
        this.nodes = nodes;
    }

    /**
     * Adds what the database lacks of a sale.
     *
     * @param tills the names of its shop's tills
     */
    void rebuild(BlockHash network, Trace trace, Set<String> tills) {
        Signed first = trace.first();
        String id = Sale.id(network, first.shop(), trace.order());
        if (store.find(id).isEmpty()) {
            blockMillis(network, first).ifPresent(millis -> {
                PreparedTransfer paid = prepare(first, trace.order());
                Optional<ShopMark> shared = earnings.forgottenLine(terms(network, trace, "", millis))
                        .map(EarningStore.ForgottenLine::mark);
                var _ = orders.recognise(
                        trace.spending().isPresent() ? paid.forSale(PlanningInput.Division.FOUND) : paid,
                        rowsOf(terms(network, trace, tillOf(trace, shared, tills), millis)));
            });
        }
        trace.earning()
                .ifPresent(earning -> store.find(id)
                        .filter(sale -> lacks(sale, trace.holder(), earning.request()))
                        .filter(_ -> blockMillis(network, earning).isPresent())
                        .ifPresent(sale -> addEarning(sale.terms(), earning)));
    }

    /** A spending is stored without its points, so that nothing orders them before their issue is recognised. */
    private Sale.Terms terms(BlockHash network, Trace trace, String till, long millis) {
        Movement request = trace.first().request();
        boolean spends = trace.spending().isPresent();
        return new Sale.Terms(
                network,
                trace.first().shop(),
                till,
                trace.order(),
                trace.holder().wallet(),
                trace.holder().key(),
                request.asset(),
                assets.definition(request.asset()).dayAt(millis),
                millis,
                spends ? request.amount() : 0,
                spends ? 0 : request.amount());
    }

    /** Empty unless exactly one till fits. */
    private static String tillOf(Trace trace, Optional<ShopMark> shared, Set<String> tills) {
        long deadline = trace.first().transaction().body().validUntilMillis();
        List<String> fitting = tills.stream()
                .filter(till -> trace.earning()
                        .map(earning -> ShopMark.in(earning.request())
                                .filter(mark -> mark.isOfTill(till))
                                .isPresent())
                        .or(() -> shared.map(mark -> mark.isOfTill(till)))
                        .orElseGet(() -> TillTag.isOn(deadline, till)))
                .toList();
        return fitting.size() == 1 ? fitting.getFirst() : "";
    }

    private Companion rowsOf(Sale.Terms terms) {
        return new Companion() {
            @Override
            public void write(Transfer accepted) {
                if (!store.add(terms, accepted.id(), null)) {
                    throw new TransferRefusedException(WalletProblem.BUSY, "a till has just repeated this sale");
                }
                returns.markReturned(terms.id());
                count(terms, LimitKind.CHARGE, terms.spent());
                count(terms, LimitKind.EARN, terms.earned());
            }

            @Override
            public void writeParts(List<Transfer> parts) {
                write(parts.getLast());
                store.addParts(
                        terms.id(), parts.stream().map(Sale.Part::accepted).toList());
            }
        };
    }

    /** Another sale may have got the order number since the restore. */
    private boolean lacks(Sale sale, Account holder, Movement issue) {
        Sale.Terms terms = sale.terms();
        return sale.earning().transfer() == null
                && terms.holder().equals(holder.key())
                && terms.asset().equals(issue.asset())
                && mayHaveEarned(terms, issue.amount());
    }

    private boolean mayHaveEarned(Sale.Terms terms, long units) {
        return terms.earned() == units || (terms.earned() == 0 && store.hasReturned(terms.id()));
    }

    /** Gives shared or forwarded earnings their transfer, whether or not their sales are known. */
    void recogniseLines(BlockHash network, Account issuer, AssetTransaction signed) {
        String start = SaleEvidence.keyOfLines(network, signed);
        boolean isForwarded = EarningKeys.isForwarded(start);
        List<AssetOperation> lines = signed.operations().stream()
                .filter(each -> !(each instanceof AssetOperation.Clear))
                .toList();
        for (int attempt = 1; ; attempt++) {
            String key = start + signed.id() + " " + attempt;
            PreparedTransfer paid = isForwarded
                    ? orders.prepare(issuer, lines, SaleEvidence.orderIn(lines.getFirst()), key, Transition.WALLET)
                    : orders.prepareLines(issuer, lines, key);
            TransferState state = orders.recognise(paid, _ -> {}).transfer().state();
            if (state.isOpen() || state == TransferState.FINAL) {
                return;
            }
        }
    }

    /** Lets no sale wait for a transaction that only looks like shared or forwarded earnings. */
    void dismiss(BlockHash network, Transaction other) {
        earnings.dismiss(network, other);
    }

    /** Gives a sale its line of shared or forwarded earnings. Returns whether the sale lacked such a line. */
    boolean addForgottenEarning(Sale sale) {
        Sale.Terms terms = sale.terms();
        TransferId named = sale.earning().transfer();
        EarningStore.ForgottenLine line = earnings.forgottenLine(terms)
                .filter(it -> named == null || !(sale.earning().isFinal() || named.equals(it.transfer())))
                .filter(it -> mayHaveEarned(terms, it.units()))
                .orElse(null);
        if (line == null) {
            return false;
        }
        TransferId transfer = line.transfer();
        if (transfer != null) {
            store.addEarned(terms.id(), line.units(), () -> count(terms, LimitKind.EARN, line.units()));
            earnings.link(terms.id(), transfer);
        }
        return true;
    }

    private void addEarning(Sale.Terms terms, Signed earning) {
        long units = earning.request().amount();
        var _ = orders.recognise(prepare(earning, terms.order()), issue -> {
            store.addEarned(terms.id(), units, () -> count(terms, LimitKind.EARN, units));
            earnings.naming(List.of(terms.id())).write(issue);
            returns.requestRefunds(terms.wallet(), terms.order());
        });
    }

    private PreparedTransfer prepare(Signed signed, String order) {
        AssetDefinition asset = assets.definition(signed.request().asset());
        return orders.prepare(signed.from(), asset, signed.request(), order, signed.key(), Transition.WALLET);
    }

    private void count(Sale.Terms terms, LimitKind kind, long units) {
        Seller seller = new Seller(terms.shop(), terms.till(), List.of(), Transition.WALLET);
        if (seller.isTill() && units > 0) {
            store.use(new SaleStore.Tally(seller, terms.asset(), terms.day(), kind), units, Long.MAX_VALUE);
        }
    }

    /** Empty if the ledger has lost the transaction since, or if all nodes have deleted its block. */
    private Optional<Long> blockMillis(BlockHash network, Signed signed) {
        CanonicalChain chain = nodes.chain().orElseThrow(SaleRebuilder::lacksBlock);
        long followed = chainStore.followedHeight(network);
        if (chain.status().height() < followed) {
            throw lacksBlock();
        }
        try {
            return chain.blockOf(signed.transaction().id())
                    .map(place -> chain.block(place.height())
                            .filter(block -> block.transactions().contains(signed.transaction()))
                            .orElseThrow(SaleRebuilder::lacksBlock)
                            .header()
                            .timestampMillis());
        } catch (UnknownHistoryException e) {
            if (!chain.everyNodeAnswered()) {
                throw lacksBlock();
            }
            return Optional.empty();
        }
    }

    private static NodeUnavailableException lacksBlock() {
        return new NodeUnavailableException("no node that answers has the block of this sale now");
    }
}
