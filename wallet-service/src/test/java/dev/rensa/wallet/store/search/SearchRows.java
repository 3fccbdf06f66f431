package dev.rensa.wallet.store.search;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.books.Posting;
import java.sql.SQLException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The rows of {@link SearchTest}. Payment n is made at millisecond n, in block n. */
final class SearchRows {

    /** Its block has the time of block 15. */
    static final int BACKDATED = 25;

    /** Its block has the time of block 43. */
    static final int POSTDATED = 35;

    private static final String NETWORK = "aa".repeat(32);
    private static final String ASSET = "bb".repeat(32);
    private static final List<Integer> PAYMENTS =
            IntStream.rangeClosed(1, SearchTest.ROWS).boxed().toList();

    private SearchRows() {}

    static boolean isAsset(int n) {
        return n % 500 == 103;
    }

    static PublicKey key(int n) {
        return PublicKey.fromHex("%08x".formatted(n).repeat(8));
    }

    static String transferId(int n) {
        return "%012x%020x".formatted(n, n);
    }

    static void write(Sql sql) throws SQLException {
        List<Integer> wallets =
                IntStream.rangeClosed(0, SearchTest.ROWS).boxed().toList();
        insert(
                sql,
                "wallet",
                "id, label, reference, created_at",
                wallets,
                n -> Sql.values("w" + n, n == 4999 ? "REF-499 too" : "Customer " + n, "ref-" + n, n));
        insert(
                sql,
                "account",
                "wallet_id, account_index, public_key, created_at, coverage",
                wallets,
                n -> Sql.values("w" + n, 0, key(n).toHex(), n, 0));
        insert(
                sql,
                "book",
                "id, account, asset, last_day",
                wallets,
                n -> Sql.values(n, key(n).toBytes(), new byte[0], Day.NEVER.number()));
        insert(
                sql,
                "book_entry",
                "place, book, kind, amount, balance, memo",
                PAYMENTS,
                n -> Sql.values(Posting.firstPlace(n), n == 10 ? n : 0, 2, 1, n, ""));
        writePayments(sql);
        List<Integer> assets = PAYMENTS.stream().filter(SearchRows::isAsset).toList();
        for (int position : List.of(0, 1)) {
            IntFunction<List<Object>> operation =
                    n -> List.of(position, ASSET, key(n).toHex(), position == 0 ? memo(n) : "line " + n);
            String columns = "position, asset, counterparty, memo";
            insert(
                    sql,
                    "transfer_operation",
                    "transfer_id, " + columns,
                    assets,
                    n -> Sql.values(transferId(n), operation.apply(n)));
            insert(
                    sql,
                    "received_operation",
                    "network, payment_id, " + columns,
                    assets,
                    n -> Sql.values(NETWORK, key(n).toHex(), operation.apply(n)));
        }
        sql.update(
                "UPDATE transfer SET former_key = idempotency_key, idempotency_key = NULL WHERE id = ?",
                transferId(19));
        sql.update(
                "INSERT INTO payout (id, network, wallet_id, idempotency_key, request_hash, created_at, line_count, total)"
                        + " VALUES ('p', 'n', 'w0', 'k', 'h', 1, 6, 6)");
        insert(
                sql,
                "payout_line",
                "payout_id, line, transfer_id",
                List.of(3, 4, 5, 6, 7, 8),
                n -> Sql.values("p", n, transferId(n)));
    }

    private static void writePayments(Sql sql) throws SQLException {
        String both = "network, wallet_id, account_index, kind, amount, memo, version, updated_at, operations, ";
        IntFunction<List<Object>> shared = n -> Sql.values(
                NETWORK, n % 10 == 0 ? "w" + n : "w0", 0, "payment", 1, memo(n), 1, n, isAsset(n) ? "opaque" : null);
        insert(
                sql,
                "transfer",
                both + "id, sender, recipient, state, idempotency_key, fee, valid_until, request_hash, created_at",
                PAYMENTS,
                n -> Sql.values(
                        shared.apply(n),
                        transferId(n),
                        key(0).toHex(),
                        isAsset(n) ? "assets" : key(n).toHex(),
                        state(n, "failed"),
                        "key-" + n,
                        0,
                        0,
                        "h",
                        n));
        insert(
                sql,
                "received_payment",
                both + "id, sender, recipient, state, height, position, block, block_at",
                PAYMENTS,
                n -> Sql.values(
                        shared.apply(n),
                        key(n).toHex(),
                        key(n).toHex(),
                        key(0).toHex(),
                        state(n, "orphaned"),
                        n,
                        0,
                        NETWORK,
                        switch (n) {
                            case BACKDATED -> 15;
                            case POSTDATED -> 43;
                            default -> n;
                        }));
    }

    private static String memo(int n) {
        return n % 2 == 0 ? "coffee" : "order " + n;
    }

    private static String state(int n, String unpaid) {
        return switch (n % 500) {
            case 1 -> unpaid;
            case 2 -> "mined";
            default -> "final";
        };
    }

    private static void insert(
            Sql sql, String table, String columns, List<Integer> numbers, IntFunction<List<Object>> row)
            throws SQLException {
        sql.batch(Sql.insert(table, columns), numbers, row::apply);
    }
}
