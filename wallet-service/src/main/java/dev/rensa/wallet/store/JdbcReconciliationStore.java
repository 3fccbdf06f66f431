package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.packed.PackedTransfers;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.Findings;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Unknown transactions and divergences, and what the other tables say about nonces and blocks. */
@Singleton
public final class JdbcReconciliationStore implements ReconciliationStore {

    /** The columns that {@link #readDivergence} reads. */
    static final String SELECT_DIVERGENCE = "SELECT seq, network, at, type, height, block, detail FROM divergence";

    /** One statement, so that a transfer is found also while it becomes final. */
    private static final String BY_NONCES = """
        SELECT transaction_id FROM transfer WHERE network = ? AND sender = ?
            AND nonce BETWEEN ? AND ? AND state IN ('reserved', 'signed', 'submitted', 'mined')
        UNION ALL SELECT transaction_id FROM transfer WHERE network = ? AND sender = ?
            AND nonce BETWEEN ? AND ? AND state = 'final'
        """;

    /** Each with the network and a list of transaction ids as its parameters. */
    private static final List<String> BY_IDS = List.of(
            "SELECT former.transaction_id FROM former_transaction AS former JOIN transfer ON id = transfer_id"
                    + " WHERE network = ? AND former.transaction_id IN ",
            "SELECT transaction_id FROM transfer WHERE network = ? AND state IN ('failed', 'replaced', 'expired')"
                    + " AND transaction_id IS NOT NULL AND transaction_id IN ",
            "SELECT id FROM unknown_transaction WHERE network = ? AND id IN ");

    private final Database database;

    public JdbcReconciliationStore(Database database) {
        this.database = database;
    }

    /** Runs in the transaction that writes the blocks. */
    static void write(Sql sql, BlockHash network, Findings findings) throws SQLException {
        if (findings.divergences().isEmpty()) {
            return;
        }
        sql.batch(
                Sql.insert("unknown_transaction", "id, network, sender, recipient, raw")
                        + " ON CONFLICT (id) DO NOTHING",
                findings.unknown(),
                transaction -> Sql.values(
                        transaction.id().toHex(),
                        network.toHex(),
                        transaction.sender().toHex(),
                        Counterparties.first(transaction).toHex(),
                        TransferRows.encode(transaction)));
        JdbcTransferFeed.append(
                sql,
                Sql.insert("divergence", "seq, network, at, type, height, block, detail"),
                findings.divergences(),
                (divergence, sequence) -> Sql.values(
                        sequence,
                        network.toHex(),
                        divergence.atMillis(),
                        divergence.type().code(),
                        divergence.block().height(),
                        divergence.block().hash().toHex(),
                        divergence.detail()));
    }

    /** Runs in the transaction that writes the steps. */
    static void forgetRecognised(Sql sql, List<Transition> transitions) throws SQLException {
        for (Transition transition : transitions) {
            Transaction transaction = transition.after().transaction();
            if (transition.recognises() && transaction != null) {
                sql.update(
                        "DELETE FROM unknown_transaction WHERE id = ?",
                        transaction.id().toHex());
            }
        }
    }

    @Override
    public long nonceAfterFinal(BlockHash network, PublicKey sender) {
        return database.inSnapshot(sql -> Math.max(
                sql.number(
                        "SELECT nonce + 1 FROM transfer WHERE network = ? AND sender = ? AND state = 'final'"
                                + " AND chain = 0 ORDER BY nonce DESC LIMIT 1",
                        network.toHex(),
                        sender.toHex()),
                packed(sql)
                        .last(network.toHex(), sender.toHex(), Long.MAX_VALUE)
                        .map(row -> row.number("nonce") + 1)
                        .orElse(0L)));
    }

    @Override
    public long nonceAfterOpen(BlockHash network, PublicKey sender) {
        return database.number(
                "SELECT COALESCE(MAX(nonce) + 1, 0) FROM transfer WHERE network = ? AND sender = ?"
                        + " AND state IN ('reserved', 'signed', 'submitted', 'mined')",
                network.toHex(),
                sender.toHex());
    }

    @Override
    public List<Transaction> unrecorded(BlockHash network, List<Transaction> transactions) {
        return transactions.isEmpty()
                ? List.of()
                : database.inSnapshot(sql -> {
                    List<Transaction> unknown = new ArrayList<>();
                    for (Transaction transaction : withoutRows(network, transactions)) {
                        if (!packed(sql).has(network.toHex(), transaction)) {
                            unknown.add(transaction);
                        }
                    }
                    return unknown;
                });
    }

    private PackedTransfers packed(Sql sql) {
        return new PackedTransfers(sql, database.dialect());
    }

    private List<Transaction> withoutRows(BlockHash network, List<Transaction> transactions) {
        Set<String> payers = new HashSet<>(among(
                "SELECT public_key FROM account JOIN wallet_secret USING (wallet_id) WHERE public_key IN ",
                List.of(),
                transactions.stream()
                        .map(each -> each.sender().toHex())
                        .distinct()
                        .toList()));
        List<Transaction> own = transactions.stream()
                .filter(each -> payers.contains(each.sender().toHex()))
                .toList();
        Set<String> recorded = new HashSet<>();
        own.stream()
                .collect(Collectors.groupingBy(Transaction::sender, Collectors.summarizingLong(Transaction::nonce)))
                .forEach((sender, nonces) -> recorded.addAll(withNonces(network, sender, nonces)));
        List<String> others = own.stream()
                .map(each -> each.id().toHex())
                .filter(id -> !recorded.contains(id))
                .toList();
        BY_IDS.forEach(query -> recorded.addAll(among(query, List.of(network.toHex()), others)));
        return own.stream()
                .filter(each -> !recorded.contains(each.id().toHex()))
                .toList();
    }

    private List<String> withNonces(BlockHash network, PublicKey sender, LongSummaryStatistics nonces) {
        List<Object> range = List.of(network.toHex(), sender.toHex(), nonces.getMin(), nonces.getMax());
        return database.query(BY_NONCES, row -> String.valueOf(row.getString(1)), range, range);
    }

    @Override
    public Set<PublicKey> sendersOfUnknown(BlockHash network) {
        return Set.copyOf(database.query(
                "SELECT DISTINCT sender FROM unknown_transaction WHERE network = ?",
                row -> PublicKey.fromHex(row.getString(1)),
                network.toHex()));
    }

    @Override
    public List<Transaction> unknown(BlockHash network, PublicKey sender, Set<PublicKey> recipients) {
        return among(
                        "SELECT raw FROM unknown_transaction WHERE network = ? AND sender = ? AND recipient IN ",
                        List.of(network.toHex(), sender.toHex()),
                        recipients.stream().map(PublicKey::toHex).toList())
                .stream()
                .map(TransferRows::decode)
                .toList();
    }

    @Override
    public Optional<DivergenceNotice> lastDivergence(BlockHash network) {
        return database.first(
                SELECT_DIVERGENCE + " WHERE network = ? ORDER BY seq DESC LIMIT 1",
                JdbcReconciliationStore::readDivergence,
                network.toHex());
    }

    @Override
    public Optional<FollowedBlock> followedUpTo(BlockHash network, long height) {
        return highest("SELECT height, hash FROM followed_block WHERE", network, height);
    }

    @Override
    public Optional<FollowedBlock> paymentBlockUpTo(BlockHash network, long height) {
        return database.inSnapshot(sql -> Stream.concat(
                        packed(sql).highestUpTo(network.toHex(), height).stream()
                                .map(row ->
                                        new FollowedBlock(row.number("height"), BlockHash.fromHex(row.text("block")))),
                        Stream.of("transfer WHERE state = 'final'", "received_payment WHERE state <> 'orphaned'")
                                .flatMap(
                                        rows -> highest(
                                                "SELECT height, block FROM " + rows + " AND chain = 0 AND",
                                                network,
                                                height)
                                                .stream()))
                .max(Comparator.comparingLong(FollowedBlock::height)));
    }

    private Optional<FollowedBlock> highest(String select, BlockHash network, long height) {
        return database.first(
                select + " network = ? AND height <= ? ORDER BY height DESC LIMIT 1",
                FollowedBlockRows::read,
                network.toHex(),
                height);
    }

    static DivergenceNotice readDivergence(ResultSet row) throws SQLException {
        return new DivergenceNotice(
                row.getLong("seq"),
                new Divergence(
                        NoticeType.named(row.getString("type")).iterator().next(),
                        BlockHash.fromHex(row.getString("network")),
                        new FollowedBlock(row.getLong("height"), BlockHash.fromHex(row.getString("block"))),
                        row.getString("detail"),
                        row.getLong("at")));
    }

    /** Runs a query that ends with {@code IN} for any number of values, and returns its first column. */
    private List<String> among(String query, List<String> first, List<String> values) {
        List<String> found = new ArrayList<>();
        for (List<String> chunk : Sql.chunks(values)) {
            found.addAll(database.query(query + Sql.placeholders(chunk.size()), row -> row.getString(1), first, chunk));
        }
        return found;
    }
}
