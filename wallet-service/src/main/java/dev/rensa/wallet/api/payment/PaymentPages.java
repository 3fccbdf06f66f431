package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.listing.BoundedPage;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.listing.TransferIndex;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers the lists of payments, for one wallet or for several. An empty list of wallets stands for all. */
@Singleton
public final class PaymentPages {

    private final TransferIndex index;
    private final RecoveryPhase phase;
    private final PaymentLists lists;
    private final AssetLookup assets;
    private final Nodes nodes;
    private final TransferPresenter presenter;
    private final ReceivedPresenter received;
    private final BlockTimes times;
    private final KeyLookup keys;
    private final ReceivedStore searches;

    PaymentPages(
            TransferIndex index,
            PaymentLists lists,
            AssetLookup assets,
            Nodes nodes,
            TransferPresenter presenter,
            ReceivedPresenter received,
            BlockTimes times,
            KeyLookup keys,
            ReceivedStore searches,
            RecoveryPhase phase) {
        this.index = index;
        this.phase = phase;
        this.searches = searches;
        this.times = times;
        this.keys = keys;
        this.lists = lists;
        this.assets = assets;
        this.nodes = nodes;
        this.presenter = presenter;
        this.received = received;
    }

    PaymentViews.TransferPage transfers(List<String> wallets, ListQuery common, TransferQuery own) {
        ListQuery query = own.reference() == null && own.search() == null ? common : common.orAllAssets();
        BlockTimes.Span span = "block".equals(own.time()) ? times.span(query.period()) : null;
        PaymentFilter filter = filter(wallets, query, span == null ? query.period() : span.accepted())
                .with(own.reference(), own.search() == null ? null : search(own.search()));
        String key = own.idempotencyKey() == null ? own.search() : own.idempotencyKey();
        TransferId before =
                Optional.ofNullable(query.before()).map(TransferId::new).orElse(null);
        PaymentLists.Heights delayed = span == null ? null : times.heights(query.period());
        Supplier<BoundedPage<Transfer>> read = () -> BoundedPage.<Transfer>read(
                query.limit(),
                transfer -> transfer.paidOperations().size(),
                (previous, limit) -> lists.transfers(
                        filter,
                        own.idempotencyKey(),
                        own.withPayouts(),
                        previous == null ? before : previous.id(),
                        delayed,
                        limit));
        Found found = key == null ? new Found(read.get(), List.of()) : withKey(filter, key, before == null, read);
        List<Transfer> page = found.transfers().entries();
        // The ledger shows neither the key nor the reference of a payment that the database has lost.
        boolean mayBePaid = (key != null || own.reference() != null)
                && before == null
                && page.isEmpty()
                && lists.lacksTransfers(filter.network());
        Map<TransferId, Long> blockTimes = times.of(page);
        return new PaymentViews.TransferPage(
                page.stream()
                        .filter(each -> span == null
                                || span.contains(
                                        each.request().createdAtMillis(),
                                        blockTimes.get(each.id()),
                                        () -> lists.isDelayed(each.id())))
                        .map(each -> presenter.transfer(each, null, blockTimes.get(each.id())))
                        .toList(),
                found.transfers().last().map(last -> last.id().value()).orElse(null),
                found.requests().isEmpty() ? null : found.requests(),
                mayBePaid ? true : null);
    }

    private PaymentFilter.Search search(String text) {
        List<TransactionId> ids = text.matches(TextFormats.HASH) ? List.of(TransactionId.fromHex(text)) : List.of();
        return new PaymentFilter.Search(
                text,
                index.byTransactions(nodes.requireNetwork().hash(), ids).values().stream()
                        .map(TransferIndex.Signed::transfer)
                        .findFirst()
                        .orElse(null));
    }

    private record Found(BoundedPage<Transfer> transfers, List<PaymentViews.KeyedRequestView> requests) {}

    /** An answer without transfers says that the key has paid nothing, so it waits until the wallet knows its past. */
    private Found withKey(PaymentFilter filter, String key, boolean isFirstPage, Supplier<BoundedPage<Transfer>> read) {
        Supplier<Found> lookup = () -> {
            List<PaymentViews.KeyedRequestView> requests = new ArrayList<>();
            if (isFirstPage) {
                requests.addAll(keys.withoutTransfers(filter, key));
                requests.addAll(keys.ofAssets(filter, key));
            }
            return new Found(read.get(), requests);
        };
        Found found = lookup.get();
        if (!found.transfers().entries().isEmpty()) {
            return found;
        }
        phase.require(phase::mayAnswerNotFound);
        return lookup.get();
    }

    /** One transfer with the time of its block. */
    PaymentViews.TransferView transfer(Transfer transfer, List<TransferEvent> history) {
        return presenter.transfer(transfer, history, times.of(transfer));
    }

    public ReceivedViews.ReceivedPage received(List<String> wallets, @Nullable PublicKey account, ListQuery query) {
        PaymentFilter filter = filter(wallets, query, query.period());
        ReceivedPayment before = query.before() == null ? null : cursor(wallets, query.before());
        BoundedPage<ReceivedPayment> page = BoundedPage.read(
                query.limit(),
                payment -> payment.assets() == null
                        ? 0
                        : payment.assets().operations().size(),
                (previous, limit) -> lists.received(filter, account, previous == null ? before : previous, limit));
        return new ReceivedViews.ReceivedPage(
                page.entries().stream().map(received::received).toList(),
                page.last().map(last -> last.id().toHex()).orElse(null),
                searches.search(nodes.requireNetwork().hash())
                        .map(search -> search.lastUnreadable(nodes.missingUpTo()))
                        .orElse(null));
    }

    private ReceivedPayment cursor(List<String> wallets, String before) {
        try {
            return findReceived(wallets, before);
        } catch (ProblemException _) {
            throw WalletInputs.unknownCursor();
        }
    }

    /** A received payment of one of the wallets, or a problem. */
    public ReceivedPayment findReceived(List<String> wallets, String id) {
        BlockHash network = nodes.requireNetwork().hash();
        try {
            return phase.find(() -> lists.findReceived(network, Hash.fromHex(id))
                            .filter(found -> wallets.isEmpty()
                                    || wallets.contains(found.wallet().value())))
                    .orElseThrow(PaymentPages::unknownPayment);
        } catch (IllegalArgumentException e) {
            throw unknownPayment();
        }
    }

    private static ProblemException unknownPayment() {
        return new ProblemException(
                WalletProblem.UNKNOWN_PAYMENT,
                "this wallet has received no payment with this id: see GET /wallets/{id}/received");
    }

    private PaymentFilter filter(List<String> wallets, ListQuery query, BookPeriod period) {
        Network network = nodes.requireNetwork();
        PublicKey other = query.counterparty() == null
                ? null
                : RequestReader.address(query.counterparty(), "counterparty", network.addressPrefix());
        return new PaymentFilter(
                network.hash(), wallets, assets.choice(query.asset()), query.memo(), query.state(), other, period);
    }
}
