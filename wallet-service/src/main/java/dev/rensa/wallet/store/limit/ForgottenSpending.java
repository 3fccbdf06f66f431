package dev.rensa.wallet.store.limit;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.store.record.AssetColumns;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts forgotten transactions against the daily limits of their wallets. Each call runs in the transaction of its
 * cause.
 *
 * <p>Example: a wallet pays 10 coins after its backup, and is restored.
 *
 * <ol>
 *   <li>The wallet finds the transaction in a block, and counts 10 coins at that block's time.
 *   <li>A client repeats the request. If the limit has room, the policy counts the request too.
 *   <li>The transfer recognises the transaction, and its 10 coins are subtracted from the request's amount.
 * </ol>
 */
public final class ForgottenSpending {
    /** The number that follows the key of a request in the keys of its later parts. */
    private static final Pattern PART_NUMBER = Pattern.compile(" [0-9]+$");

    /** The daily limits of a wallet. */
    private record Limits(String wallet, boolean ofCoins, Set<AssetId> ofAssets) {}

    /** What a transaction takes of an asset, or of the coin if that is null. */
    private record Part(@Nullable AssetId asset, long amount) {
        String nameIn(String payment) {
            return asset == null ? payment : SpendingRules.nameOfUnits(payment, asset);
        }
    }

    private ForgottenSpending() {}

    /** When those transactions were paid that a daily limit still covers. A ledger's clock can be ahead. */
    public static Map<TransactionId, Long> recentTimes(BlockEffects effects) {
        long now = effects.divergences().stream()
                .mapToLong(Divergence::atMillis)
                .max()
                .orElse(0);
        return effects.forgotten().blockMillis().entrySet().stream()
                .filter(each -> now - each.getValue() < SpendingRules.DAY.toMillis())
                .collect(Collectors.toMap(Map.Entry::getKey, each -> Math.min(now, each.getValue())));
    }

    /** Counts those of the transactions that have a time. */
    public static void count(Sql sql, List<Transaction> transactions, Map<TransactionId, Long> paidAt)
            throws SQLException {
        Map<PublicKey, List<Transaction>> bySender = transactions.stream()
                .filter(each -> paidAt.containsKey(each.id()))
                .collect(Collectors.groupingBy(Transaction::sender));
        for (Map.Entry<PublicKey, List<Transaction>> sent : bySender.entrySet()) {
            Optional<Limits> limits = limitsOf(sql, sent.getKey());
            if (limits.isPresent()) {
                SpentSums sums = SpentSums.open(sql, limits.get().wallet());
                for (Transaction each : sent.getValue()) {
                    for (Part part : partsOf(each, limits.get())) {
                        sums.insert(
                                part.nameIn(nameOf(each)),
                                part.asset(),
                                part.amount(),
                                paidAt.getOrDefault(each.id(), 0L));
                    }
                }
                sums.save();
            }
        }
    }

    /** Counts the stored transactions against a changed policy, because the database may have lost its limits too. */
    public static void countStored(Sql sql, String wallet) throws SQLException {
        Map<TransactionId, Long> paidAt = new HashMap<>();
        List<Transaction> transactions = new ArrayList<>();
        sql.forEach(
                "SELECT raw, paid_at FROM unknown_transaction WHERE network IN (SELECT hash FROM network)"
                        + " AND sender IN (SELECT public_key FROM account WHERE wallet_id = ?) AND paid_at IS NOT NULL",
                row -> {
                    transactions.add(Transaction.decode(HexFormat.of().parseHex(row.getString(1))));
                    paidAt.put(transactions.getLast().id(), row.getLong(2));
                },
                wallet);
        count(sql, transactions, paidAt);
    }

    /** A transfer has recognised its forgotten transaction, so only one of the two may count. */
    public static void countOnce(Sql sql, Transfer transfer, Transaction forgotten) throws SQLException {
        Optional<Limits> limits = limitsOf(sql, forgotten.sender());
        if (limits.isEmpty()) {
            return;
        }
        SpentSums sums = SpentSums.open(sql, limits.get().wallet());
        for (String name : namesToLower(sql, transfer, forgotten)) {
            for (Part part : partsOf(forgotten, limits.get())) {
                sums.subtract(part.nameIn(name), part.asset(), part.amount());
            }
        }
        sums.save();
    }

    /**
     * The names under which the policy may have counted the request. A request without a key has a random name. No
     * client can repeat it, so it was counted before the rollback, and the transaction's amounts are lowered instead.
     */
    private static List<String> namesToLower(Sql sql, Transfer transfer, Transaction forgotten) throws SQLException {
        String wallet = transfer.wallet().value();
        String key = transfer.request().idempotencyKey();
        String hash = transfer.request().hash();
        if (key != null) {
            return Stream.of(key, PART_NUMBER.matcher(key).replaceFirst(""))
                    .distinct()
                    .map(each -> SpendingRules.nameOfRequest(transfer.network(), wallet, each, hash))
                    .toList();
        }
        return List.of(sql.first(
                        "SELECT idempotency_key FROM payout WHERE id = (SELECT payout_id FROM payout_transfer WHERE transfer_id = ?)",
                        row -> SpendingRules.nameOfPayout(transfer.network(), wallet, row.getString(1), hash),
                        TransferRows.key(transfer.id()))
                .orElseGet(() -> nameOf(forgotten)));
    }

    private static String nameOf(Transaction forgotten) {
        return SpendingRules.name("forgotten", forgotten.id().toHex());
    }

    private static List<Part> partsOf(Transaction transaction, Limits limits) {
        List<Part> parts = new ArrayList<>();
        if (limits.ofCoins()) {
            parts.add(new Part(null, transaction.cost().mon()));
        }
        if (transaction instanceof AssetTransaction it) {
            Spending.unitsOf(it.operations()).forEach((asset, units) -> {
                if (limits.ofAssets().contains(asset)) {
                    parts.add(new Part(asset, units));
                }
            });
        }
        return parts;
    }

    /** Empty without a policy. All wallets of a test network pay from the faucet's account, so it has none here. */
    private static Optional<Limits> limitsOf(Sql sql, PublicKey sender) throws SQLException {
        return sender.equals(DevelopmentGenesis.faucet())
                ? Optional.empty()
                : sql.first(
                        "SELECT wallet_id, max_day, assets FROM policy JOIN wallet_secret USING (wallet_id)"
                                + " JOIN account USING (wallet_id) WHERE public_key = ?",
                        row -> new Limits(row.getString(1), row.getObject(2) != null, limitedAssets(row.getString(3))),
                        sender.toHex());
    }

    private static Set<AssetId> limitedAssets(@Nullable String column) {
        return Stream.ofNullable(column)
                .flatMap(text -> AssetColumns.limits(text).stream())
                .filter(each -> each.maxDay() != null)
                .map(each -> each.definition().id())
                .collect(Collectors.toSet());
    }
}
