package dev.rensa.wallet.store.conversion;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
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
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore.RequestKey;
import java.lang.reflect.RecordComponent;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Asks every store about the history of a database. */
final class HistoryAnswers {
    private static final int PAGE = 3;

    private final Map<String, String> answers = new LinkedHashMap<>();
    private final WalletDatabase database;
    private final BlockHash network;
    private final JdbcPaymentLists lists;
    private final JdbcTransferFeed feed;
    private int searches;

    private HistoryAnswers(WalletDatabase database, BlockHash network) {
        this.database = database;
        this.network = network;
        this.lists = new JdbcPaymentLists(database);
        this.feed = new JdbcTransferFeed(database);
    }

    /** Each value of each answer, by its question and its path. A field that a record gains only adds entries. */
    static Map<String, String> of(WalletDatabase database) {
        BlockHash network = database.first("SELECT network FROM payout", row -> BlockHash.fromHex(row.getString(1)))
                .orElseThrow();
        HistoryAnswers all = new HistoryAnswers(database, network);
        PaymentFilter any = all.filter(List.of(), AssetChoice.EVERYTHING, null, null, BookPeriod.ALWAYS);
        List<Transfer> transfers = all.lists.transfers(any, null, true, null, 1000);
        List<ReceivedPayment> received = all.lists.received(any, null, null, 1000);
        AssetId asset = received.stream()
                .filter(payment -> payment.assets() != null)
                .findFirst()
                .orElseThrow()
                .assets()
                .operations()
                .getFirst()
                .asset();
        PublicKey other = received.getFirst().recipient();
        transfers.forEach(transfer -> all.ask(transfer, any));
        all.put(new JdbcTransferStore(database).lost(network), "lost");
        JdbcPayoutStore payouts = new JdbcPayoutStore(database);
        for (TransferId id : database.query("SELECT id FROM payout", row -> new TransferId(row.getString(1)))) {
            all.put(List.of(payouts.lines(id, 0, 1000), payouts.states(id)), id, "payout");
        }
        received.forEach(payment -> all.putFields(
                payment.id().toHex(),
                all.lists.findReceived(network, payment.id()).orElseThrow()));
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
        for (String cursor : List.of("0", "01-", "02", transfers.get(1).id().value() + "0")) {
            all.put(all.lists.transfers(any, null, false, new TransferId(cursor), PAGE), "before", cursor);
        }
        all.events(TransferFeed.Filter.ALL);
        all.feed
                .after(0, new TransferFeed.Filter(null, null, Set.of(NoticeType.values())), 1000)
                .notices()
                .forEach(notice -> {
                    all.putFields("event " + notice.sequence(), notice);
                    all.put(List.of(notice.name(), all.feed.timeOf(notice.sequence())), "event", notice.sequence());
                });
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
        putFields(id.value(), store.find(id).orElseThrow());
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
        put(
                store.lastFinal(network, transfer.sender(), Objects.requireNonNullElse(transfer.nonce(), 0L)),
                id,
                "last final");
        put(store.lastFinalBlocks(network, List.of(transfer.sender())), id, "last block");
        put(
                Set.copyOf(store.finalAbove(network, height).stream()
                        .map(Transfer::id)
                        .toList()),
                id,
                "above");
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
        put(List.of(sent, received), "search", ++searches);
    }

    private void events(TransferFeed.Filter filter) {
        List<Notice> notices = new ArrayList<>();
        for (long position = 0; position < feed.last(); ) {
            TransferFeed.Page page = feed.after(position, filter, 17);
            notices.addAll(page.notices());
            position = page.upTo();
        }
        put(notices, "search", ++searches);
    }

    private void put(Object answer, Object... question) {
        putValue(List.of(question).toString(), answer);
    }

    /** Payments and events appear by their ids, because their fields have questions of their own. */
    private void putValue(String path, Object value) {
        switch (value) {
            case Transfer transfer -> putValue(path, transfer.id());
            case ReceivedPayment payment when !path.startsWith("event") -> putValue(path, payment.id());
            case Notice notice -> putValue(path, notice.sequence());
            case Bytes32 bytes -> putValue(path, bytes.toHex());
            case Transaction signed -> putValue(path, HexFormat.of().formatHex(signed.toBytes()));
            case Optional<?> optional -> putValue(path, optional.orElse(null));
            case Set<?> set ->
                putValue(path, set.stream().map(String::valueOf).sorted().toList());
            case List<?> list -> {
                putValue(path, list.size());
                IntStream.range(0, list.size()).forEach(index -> putValue(path + "." + index, list.get(index)));
            }
            case Map<?, ?> map -> {
                putValue(path, map.size());
                map.forEach((key, each) -> putValue(path + "." + key, each));
            }
            case Record fields -> putFields(path, fields);
            case null, default -> answers.put(path, String.valueOf(value));
        }
    }

    private void putFields(String path, Object fields) {
        for (RecordComponent field : fields.getClass().getRecordComponents()) {
            try {
                putValue(path + "." + field.getName(), field.getAccessor().invoke(fields));
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(path, e);
            }
        }
    }
}
