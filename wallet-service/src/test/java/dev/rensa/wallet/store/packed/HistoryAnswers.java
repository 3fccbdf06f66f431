package dev.rensa.wallet.store.packed;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.JdbcChainStore;
import dev.rensa.wallet.store.JdbcPaymentLists;
import dev.rensa.wallet.store.JdbcPayoutStore;
import dev.rensa.wallet.store.JdbcTransferEnds;
import dev.rensa.wallet.store.JdbcTransferFeed;
import dev.rensa.wallet.store.JdbcTransferStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore.RequestKey;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Asks every store about the history of a database. */
final class HistoryAnswers {
    private static final int PAGE = 3;

    private final Map<String, Object> answers = new LinkedHashMap<>();
    private final WalletDatabase database;
    private final BlockHash network;
    private final JdbcPaymentLists lists;
    private final JdbcTransferFeed feed;

    private HistoryAnswers(WalletDatabase database, BlockHash network) {
        this.database = database;
        this.network = network;
        this.lists = new JdbcPaymentLists(database);
        this.feed = new JdbcTransferFeed(database);
    }

    /** The answers by their question. */
    static Map<String, Object> of(WalletDatabase database, BlockHash network, AssetId asset, PublicKey other) {
        HistoryAnswers all = new HistoryAnswers(database, network);
        PaymentFilter any = all.filter(List.of(), AssetChoice.EVERYTHING, null, null, BookPeriod.ALWAYS);
        List<Transfer> transfers = all.lists.transfers(any, null, true, null, 1000);
        List<ReceivedPayment> received = all.lists.received(any, null, null, 1000);
        transfers.forEach(transfer -> all.ask(transfer, any));
        received.forEach(payment -> all.put(all.lists.findReceived(network, payment.id()), payment.id()));
        BookPeriod period = new BookPeriod(
                received.get(received.size() - 2).blockAtMillis(),
                received.get(1).blockAtMillis(),
                ZoneOffset.UTC);
        for (List<String> wallets :
                List.of(List.<String>of(), List.of(received.getFirst().wallet().value()))) {
            for (AssetChoice assets : List.of(AssetChoice.COINS, AssetChoice.EVERYTHING, AssetChoice.only(asset))) {
                all.pages(all.filter(wallets, assets, null, null, BookPeriod.ALWAYS), null);
            }
            all.pages(all.filter(wallets, AssetChoice.EVERYTHING, "tea", null, BookPeriod.ALWAYS), null);
            all.pages(all.filter(wallets, AssetChoice.EVERYTHING, null, other, BookPeriod.ALWAYS), null);
            all.pages(
                    all.filter(wallets, AssetChoice.EVERYTHING, null, null, period),
                    received.getFirst().recipient());
        }
        for (String cursor : List.of("0", "01z", "02", transfers.get(1).id().value() + "0")) {
            all.put(all.lists.transfers(any, null, false, new TransferId(cursor), PAGE), "before", cursor);
        }
        all.events(TransferFeed.Filter.ALL);
        all.events(new TransferFeed.Filter(null, null, Set.of(NoticeType.values())));
        all.events(new TransferFeed.Filter(
                received.getFirst().wallet(),
                null,
                Set.of(NoticeType.RECEIVED_FINAL, NoticeType.ASSET_TRANSFER_MINED)));
        return all.answers;
    }

    private PaymentFilter filter(
            List<String> wallets, AssetChoice assets, String memo, PublicKey other, BookPeriod period) {
        return new PaymentFilter(network, wallets, assets, memo, null, other, period);
    }

    private void ask(Transfer transfer, PaymentFilter any) {
        JdbcTransferStore store = new JdbcTransferStore(database);
        JdbcChainStore known = new JdbcChainStore(database);
        TransferId id = transfer.id();
        String key = Objects.requireNonNullElse(transfer.request().idempotencyKey(), "none");
        long height = Objects.requireNonNullElse(transfer.height(), 0L);
        put(store.find(id), id, "itself");
        put(store.history(id), id, "history");
        put(store.findByIdempotencyKeys(network, transfer.wallet(), List.of(key)), id, "key");
        RequestKey elsewhere = new RequestKey(new WalletId("another"), key);
        RequestKey unused = new RequestKey(transfer.wallet(), "unused");
        put(store.findByIdempotencyKeys(network, Set.of(elsewhere, unused)), id, "key of another wallet");
        put(
                store.findByIdempotencyKeys(network, Set.of(elsewhere, unused, new RequestKey(transfer.wallet(), key))),
                id,
                "key among others");
        put(lists.transfers(any, key, true, null, PAGE), id, "list by key");
        put(store.lastFinal(network, transfer.sender(), transfer.nonce()), id, "last final");
        put(store.lastFinalBlocks(network, List.of(transfer.sender())), id, "last block");
        put(store.finalAbove(network, height), id, "above");
        put(known.nonceAfterFinal(network, transfer.sender()), id, "nonce");
        put(known.unrecorded(network, transfer.transactions()), id, "unrecorded");
        put(known.paymentBlockUpTo(network, height), id, "block");
        put(new JdbcTransferEnds(database, new JdbcPayoutStore(database), feed).endedAmong(List.of(id)), id, "end");
        put(lists.usedAssets(network, transfer.wallet(), PAGE), id, "assets");
        put(feed.after(0, new TransferFeed.Filter(null, id, Set.of()), 1000), id, "events");
    }

    private void pages(PaymentFilter filter, PublicKey account) {
        List<Transfer> sent = new ArrayList<>();
        List<ReceivedPayment> received = new ArrayList<>();
        for (int size = 0; sent.size() == size; size += PAGE) {
            sent.addAll(lists.transfers(
                    filter, null, true, size == 0 ? null : sent.getLast().id(), PAGE));
        }
        for (int size = 0; received.size() == size; size += PAGE) {
            received.addAll(lists.received(filter, account, size == 0 ? null : received.getLast(), PAGE));
        }
        put(sent, filter, "sent");
        put(received, filter, "received");
    }

    private void events(TransferFeed.Filter filter) {
        for (long position = 0; position < feed.last(); ) {
            TransferFeed.Page page = feed.after(position, filter, 17);
            put(List.of(page, feed.timeOf(page.upTo())), filter, position);
            position = page.upTo();
        }
    }

    private void put(Object answer, Object... question) {
        answers.put(List.of(question).toString(), answer);
    }
}
