package dev.rensa.bench.books;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.service.database.Sql;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a year of a shop straight into the wallet's tables. Each customer has a wallet and pays the shop once. Wallet 0
 * is the shop. The blocks have negative heights, so the real chain need not contain them.
 */
final class ShopHistory {

    static final long PRICE = 500;

    private static final LocalDate FIRST_DAY = LocalDate.of(2024, 1, 1);
    private static final long YEAR_MILLIS = 365 * 86_400_000L;
    private static final int PAYMENTS_PER_BLOCK = 10;
    private static final int ROWS_PER_COMMIT = 50_000;
    private static final long PLACES_PER_BLOCK = 1 << 24;
    private static final int PAYMENT = 2;
    private static final int NETWORK_NUMBER = 1;

    private final String url;
    private final BlockHash network;
    private final int size;
    private final String shop = walletId(0);
    private final byte[] shopKey = key(0);
    private int customers;

    /** A history that has {@code size} customers at the end of the year. */
    ShopHistory(String url, BlockHash network, int size) {
        this.url = url;
        this.network = network;
        this.size = size;
    }

    static String walletId(int number) {
        return UUID.nameUUIDFromBytes(bytes("wallet " + number)).toString();
    }

    static String reference(int customer) {
        return "customer-" + customer;
    }

    static String memo(int customer) {
        return "order-" + customer;
    }

    LocalDate dayOf(int customer) {
        return FIRST_DAY.plusDays((timeOf(customer) - timeOf(0)) / 86_400_000);
    }

    /** The shop's balance at the end of a day, found by bisection. */
    long balanceAt(LocalDate day) {
        int paid = 0;
        for (int step = Integer.highestOneBit(customers); step > 0; step /= 2) {
            if (paid + step <= customers && !dayOf(paid + step).isAfter(day)) {
                paid += step;
            }
        }
        return paid * PRICE;
    }

    /** Adds customers until there are so many. The wallet service must be stopped. */
    void growTo(int total) {
        boolean isSqlite = url.startsWith("jdbc:sqlite");
        try (Connection connection = DriverManager.getConnection(url)) {
            Sql sql = new Sql(connection);
            sql.execute(isSqlite ? "PRAGMA synchronous = OFF" : "SET session_replication_role = replica");
            sql.execute(isSqlite ? "PRAGMA cache_size = -1500000" : "SET synchronous_commit = off");
            if (isSqlite) {
                // The wallet switches back to its write-ahead log.
                sql.execute("PRAGMA journal_mode = OFF");
            }
            connection.setAutoCommit(false);
            if (customers == 0) {
                sql.update(Sql.insert("network_number", "number, hash"), NETWORK_NUMBER, network);
                addWallets(sql, List.of(0));
            }
            while (customers < total) {
                int last = Math.min(total, customers + ROWS_PER_COMMIT);
                List<Integer> next =
                        IntStream.rangeClosed(customers + 1, last).boxed().toList();
                addWallets(sql, next);
                addPayments(sql, next);
                addEntries(sql, next);
                connection.commit();
                customers = last;
            }
            connection.setAutoCommit(true);
            if (!isSqlite) {
                // A server does this by itself while its tables grow.
                sql.execute("VACUUM ANALYZE");
            }
        } catch (SQLException e) {
            throw new IllegalStateException("could not fill the wallet's database", e);
        }
    }

    private void addWallets(Sql sql, List<Integer> numbers) throws SQLException {
        insert(
                sql,
                "wallet",
                "id, label, reference, created_at",
                numbers,
                n -> Sql.values(walletId(n), "Customer " + n, reference(n), timeOf(n)));
        insert(sql, "wallet_secret", "wallet_id, sealed", numbers, n -> Sql.values(walletId(n), "never opened"));
        insert(
                sql,
                "account",
                "wallet_id, account_index, public_key, created_at, coverage",
                numbers,
                n -> Sql.values(walletId(n), 0, hex(key(n)), timeOf(n), 0));
        insert(
                sql,
                "book",
                "id, account, asset, last_day",
                numbers,
                n -> Sql.values(n, key(n), new byte[0], Day.NEVER.number()));
    }

    private void addPayments(Sql sql, List<Integer> numbers) throws SQLException {
        String both = "network, amount, state, version, account_index, chain, memo, height, block";
        IntFunction<List<Object>> shared =
                n -> List.of(NETWORK_NUMBER, PRICE, "final", 5, 0, 0, memo(n), heightOf(n), block(n));
        insert(
                sql,
                "sent",
                both + ", id, wallet_id, sender, counterparty, kind, idempotency_key, updated_at, record, history"
                        + ", fee, expires_at, nonce, flags, left_out",
                numbers,
                n -> Sql.values(
                        shared.apply(n),
                        transferId(n),
                        walletId(n),
                        key(n),
                        shopKey,
                        "payment",
                        memo(n),
                        timeOf(n),
                        new StoredRecord(timeOf(n), network.toHex(), memo(n), shopKey).compressed(),
                        new byte[0],
                        List.of(0, 0, 0, 0, 0)));
        insert(
                sql,
                "received",
                both + ", id, wallet_id, recipient, counterparty, position, block_at, orphanings",
                numbers,
                n -> Sql.values(
                        shared.apply(n), transaction(n), shop, shopKey, key(n), n % PAYMENTS_PER_BLOCK, timeOf(n), 0));
    }

    private void addEntries(Sql sql, List<Integer> numbers) throws SQLException {
        insert(
                sql,
                "book_block",
                "height, hash, at",
                numbers.stream()
                        .filter(n -> n == 1 || n % PAYMENTS_PER_BLOCK == 0)
                        .toList(),
                n -> Sql.values(heightOf(n), block(n), timeOf(n)));
        String columns = "place, book, kind, amount, balance, counterparty, transaction_id, memo";
        insert(
                sql,
                "book_entry",
                columns,
                numbers,
                n -> Sql.values(placeOf(n), n, PAYMENT, -PRICE, 0, shopKey, transaction(n), memo(n)));
        insert(
                sql,
                "book_entry",
                columns,
                numbers,
                n -> Sql.values(placeOf(n) + 1, 0, PAYMENT, PRICE, n * PRICE, key(n), transaction(n), memo(n)));
    }

    private static void insert(
            Sql sql, String table, String columns, List<Integer> numbers, IntFunction<List<@Nullable Object>> row)
            throws SQLException {
        sql.batch(Sql.insert(table, columns), numbers, row::apply);
    }

    private long heightOf(int customer) {
        return (long) (customer / PAYMENTS_PER_BLOCK) - size / PAYMENTS_PER_BLOCK - 1;
    }

    private long placeOf(int customer) {
        return heightOf(customer) * PLACES_PER_BLOCK + 2L * (customer % PAYMENTS_PER_BLOCK);
    }

    private long timeOf(int customer) {
        long firstOfBlock = (long) customer - customer % PAYMENTS_PER_BLOCK;
        return FIRST_DAY.atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli() + firstOfBlock * (YEAR_MILLIS / size);
    }

    private byte[] transferId(int customer) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(timeOf(customer) << 16)
                .putLong(customer)
                .array();
    }

    private byte[] block(int customer) {
        return Sha256.hash(bytes("block " + heightOf(customer)));
    }

    private static byte[] key(int number) {
        return Sha256.hash(bytes("key " + number));
    }

    private static byte[] transaction(int customer) {
        return Sha256.hash(bytes("transaction " + customer));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
