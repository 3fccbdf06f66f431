package dev.rensa.wallet.store.search;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.store.record.ReceivedRows;
import dev.rensa.wallet.store.record.RowWriter;
import dev.rensa.wallet.store.record.StoredTransfer;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The rows of {@link SearchTest}. Payment n is made at millisecond n, in block n. */
final class SearchRows {

    /** The entries that are fees. Three lie where the first step of a search ends its skipping. */
    static final List<Long> FEES = List.of(4_601L, 4_600L, 4_599L, 2_000L, 1L);

    /** Its block has the time of block 15. */
    static final int BACKDATED = 25;

    /** Its block has the time of block 43. */
    static final int POSTDATED = 35;

    static final AssetDefinition POINT = OutsideIssuer.definition(key(1), "POINT");

    private static final List<Integer> PAYMENTS =
            IntStream.rangeClosed(1, SearchTest.ROWS).boxed().toList();

    /** Its block comes two hours after its acceptance. */
    static final int DELAYED = 77;

    private static final String REFUND_ID = "9f".repeat(16);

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
                "place, book, kind, amount, balance, memo, transaction_id, event, counterparty",
                PAYMENTS,
                n -> Sql.values(
                        Posting.firstPlace(n),
                        n == 10 ? n : 0,
                        (FEES.contains((long) n) ? EntryKind.FEE : EntryKind.PAYMENT).number(),
                        1,
                        n,
                        n == 10 ? "rent" : "dues",
                        key(n).toBytes(),
                        n,
                        key(n == 10 ? 2 : 1).toBytes()));
        insert(sql, "book_block", "height, hash, at", PAYMENTS, n -> Sql.values(n, key(n).toBytes(), n));
        TransferRows.insert(
                sql,
                RowWriter.CURRENT,
                PAYMENTS.stream()
                        .map(n -> new StoredTransfer(transfer(n), List.of()))
                        .toList(),
                Set.of(new TransferId(transferId(19))));
        ReceivedRows.insert(sql, PAYMENTS.stream().map(SearchRows::received).toList());
        sql.update(
                "INSERT INTO payout (id, network, wallet_id, idempotency_key, request_hash, created_at, line_count, total)"
                        + " VALUES ('p', 'n', 'w0', 'k', 'h', 1, 6, 6)");
        insert(
                sql,
                "payout_transfer",
                "payout_id, line, transfer_id, line_count",
                List.of(3, 4, 5, 6, 7, 8),
                n -> Sql.values("p", n, HexFormat.of().parseHex(transferId(n)), 1));
    }

    private static Transfer transfer(int n) {
        Order order = isAsset(n)
                ? new Order.Assets(OperationList.of(Map.of(POINT.id(), POINT), operations(n), 0), Amount.ZERO, "")
                : TestOrders.coins(key(n), 1, memo(n));
        return new Transfer(
                new TransferId(transferId(n)),
                new Transfer.Payer(SearchTest.NETWORK, wallet(n), 0, key(0)),
                new Transfer.Request(Transfer.PAYMENT, order, "key-" + n, "h", null, n),
                new Transfer.Status(TransferState.ofCode(state(n, "failed")), 1, n == DELAYED ? 7_200_000 : n, null, 0),
                new Transfer.Signing((long) n, null, List.of()),
                n % 500 == 1 ? null : new FollowedBlock(n, BlockHash.ZERO));
    }

    private static ReceivedPayment received(int n) {
        long blockAtMillis = switch (n) {
            case BACKDATED -> 15;
            case POSTDATED -> 43;
            default -> n;
        };
        ReceivedAssets assets = isAsset(n)
                ? new ReceivedAssets(TransactionId.fromHex(key(n).toHex()), Map.of(POINT.id(), POINT), operations(n))
                : null;
        return new ReceivedPayment(
                SearchTest.NETWORK,
                Hash.of(key(n).toBytes()),
                isAsset(n) ? ReceivedPayment.Kind.ASSETS : ReceivedPayment.Kind.PAYMENT,
                wallet(n),
                0,
                key(0),
                key(n),
                Amount.ofMon(1),
                memo(n),
                n,
                0,
                BlockHash.ZERO,
                blockAtMillis,
                ReceivedState.ofCode(state(n, "orphaned")),
                1,
                0,
                assets,
                null,
                null);
    }

    private static List<AssetOperation> operations(int n) {
        return List.of(
                new AssetOperation.Refund(POINT.id(), key(n), key(0), TransactionId.ZERO, Day.NEVER, 1, memo(n)),
                new Issue(POINT.id(), key(n), Day.NEVER, 1, "line " + n),
                new Issue(POINT.id(), key(n), Day.NEVER, 1, "bonus " + REFUND_ID),
                new Issue(POINT.id(), key(n), Day.NEVER, 1, earningMemo(n)),
                new AssetOperation.Redeem(POINT.id(), key(n), Day.NEVER, 1, "sofa" + n + " part 1 of 300"),
                new AssetOperation.Reclaim(POINT.id(), key(n), key(0), Day.NEVER, 1, "debt" + n + " " + REFUND_ID));
    }

    static String earningMemo(int n) {
        return ShopMark.of(key(0), "till").on("earned" + n);
    }

    private static WalletId wallet(int n) {
        return new WalletId(n % 10 == 0 ? "w" + n : "w0");
    }

    private static String memo(int n) {
        if (isAsset(n)) {
            return "sale" + n + " " + REFUND_ID;
        }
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
