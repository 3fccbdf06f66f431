package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Computes lots and sums from the blocks alone. It shares no code with the wallet's sales, totals or books. */
final class LedgerOracle {

    /**
     * One change of a lot.
     *
     * @param order the first word of the memo; for a reversal, that of its holder in the transaction which it names
     */
    record Line(
            long atMillis, TransactionId transaction, String order, PublicKey holder, Movement operation, long change) {

        boolean is(OperationKind kind) {
            return operation.kind() == kind;
        }
    }

    /** A payment of coins, or the credit or debit of a lot, under the name of its request. */
    record Entry(long height, String request) {}

    private final List<Entry> entries = new ArrayList<>();
    private final Set<TransactionId> transactions = new HashSet<>();
    private final Map<String, List<Payment.Line>> coinsByMemo = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, List<Line>> byOrder = new HashMap<>();
    private final Map<Map.Entry<TransactionId, PublicKey>, String> orders = new HashMap<>();
    private final Map<PublicKey, NavigableMap<Day, Long>> lots = new HashMap<>();

    /** Returns the block's lines. */
    List<Line> read(Block block) {
        int known = lines.size();
        for (Transaction transaction : block.transactions()) {
            transactions.add(transaction.id());
            if (transaction instanceof CoinTransaction coins
                    && !coins.recipient().equals(coins.sender())) {
                entries.add(new Entry(block.height(), coins.memo()));
                coinsByMemo
                        .computeIfAbsent(coins.memo(), _ -> new ArrayList<>())
                        .add(new Payment.Line(coins.recipient(), coins.amount().mon()));
            } else if (transaction instanceof AssetTransaction assets) {
                for (AssetOperation operation : assets.operations()) {
                    if (operation instanceof Movement movement) {
                        read(block.header().timestampMillis(), assets, movement);
                    } else if (operation instanceof Clear clear) {
                        lots(clear.holder()).remove(clear.lastDay());
                    }
                }
            }
        }
        List<Line> added = List.copyOf(lines.subList(known, lines.size()));
        added.forEach(line -> entries.add(new Entry(block.height(), line.order())));
        return added;
    }

    private void read(long atMillis, AssetTransaction transaction, Movement movement) {
        String word = movement.memo().split(" ", 2)[0];
        String order = switch (movement) {
            case Refund it -> orders.getOrDefault(Map.entry(it.sale(), it.recipient()), word);
            case Revoke it -> orders.getOrDefault(Map.entry(it.sale(), it.holder()), word);
            default -> word;
        };
        TransactionId id = transaction.id();
        BiConsumer<PublicKey, Long> change = (holder, units) -> {
            orders.putIfAbsent(Map.entry(id, holder), order);
            Line line = new Line(atMillis, id, order, holder, movement, units);
            lines.add(line);
            byOrder.computeIfAbsent(order, _ -> new ArrayList<>()).add(line);
            lots(holder).merge(movement.lastDay(), units, Long::sum);
            lots(holder).remove(movement.lastDay(), 0L);
        };
        switch (movement) {
            case Issue it -> change.accept(it.recipient(), it.amount());
            case Refund it -> change.accept(it.recipient(), it.amount());
            case Redeem it -> change.accept(transaction.sender(), -it.amount());
            case Revoke it -> change.accept(it.holder(), -it.amount());
            case Reclaim it -> {
                change.accept(it.holder(), -it.amount());
                change.accept(it.recipient(), it.amount());
            }
            case Send it -> {
                change.accept(transaction.sender(), -it.amount());
                change.accept(it.recipient(), it.amount());
            }
        }
    }

    /** Includes the expired lots that nobody has cleared. */
    NavigableMap<Day, Long> lots(PublicKey holder) {
        return lots.computeIfAbsent(holder, _ -> new TreeMap<>());
    }

    long outstanding(Day day) {
        return lots.values().stream().mapToLong(each -> validOn(day, each)).sum();
    }

    List<Line> between(long fromMillis, long untilMillis) {
        return lines.stream()
                .filter(line -> line.atMillis() >= fromMillis && line.atMillis() < untilMillis)
                .toList();
    }

    List<Line> of(Purchase purchase) {
        return byOrder.getOrDefault(purchase.order, List.of());
    }

    List<Payment.Line> of(Payment payment) {
        Stream<Payment.Line> points = byOrder.getOrDefault(payment.key, List.of()).stream()
                .filter(line -> line.change() > 0)
                .map(line -> new Payment.Line(line.holder(), line.change()));
        return Stream.concat(coinsByMemo.getOrDefault(payment.key, List.of()).stream(), points)
                .toList();
    }

    List<Entry> above(long height) {
        return entries.stream().filter(entry -> entry.height() > height).toList();
    }

    boolean has(TransactionId transaction) {
        return transactions.contains(transaction);
    }

    Optional<Line> first(Purchase purchase, OperationKind kind) {
        return of(purchase).stream().filter(line -> line.is(kind)).findFirst();
    }

    static long validOn(Day day, NavigableMap<Day, Long> lots) {
        return lots.tailMap(day).values().stream().mapToLong(Long::longValue).sum();
    }
}
