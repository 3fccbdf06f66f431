package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.index.AccountEntry;
import dev.rensa.explorer.index.AccountEntry.Reward;
import dev.rensa.explorer.index.AccountEntry.Transfer;
import dev.rensa.explorer.index.AccountHistory;
import dev.rensa.explorer.index.EntryFilter;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** An account's history as a table (RFC 4180), newest first, written page by page. */
@ApplicationScoped
public class HistoryCsv {

    private static final String HEAD =
            "time,height,position,id,direction,counterparty,amount_mon,fee_mon,nonce,memo,block\r\n";

    private final AccountHistory history;

    HistoryCsv(AccountHistory history) {
        this.history = history;
    }

    public void write(IndexCursor cursor, PublicKey key, EntryFilter filter, OutputStream out) throws IOException {
        Writer writer = new OutputStreamWriter(out, StandardCharsets.UTF_8);
        writer.write(HEAD);
        String prefix = cursor.genesis().addressPrefix();
        AccountHistory.Page page;
        long last = AccountHistory.END;
        int rows = 0;
        do {
            page = history.page(key, filter, last, AccountHistory.PAGE);
            for (AccountEntry entry : page.entries()) {
                List<String> lines = switch (entry) {
                    case Transfer transfer -> rows(transfer, key, prefix);
                    case Reward reward -> List.of(row(reward));
                };
                rows += lines.size();
                if (rows > CsvTable.MAX_ROWS) {
                    throw new ProblemException(
                            ExplorerProblem.OUT_OF_RANGE,
                            "The history has more than " + CsvTable.MAX_ROWS + " rows. Choose a shorter period.");
                }
                writer.write(String.join("", lines));
            }
            last = page.last();
        } while (page.entries().size() == AccountHistory.PAGE);
        writer.flush();
    }

    private static List<String> rows(Transfer entry, PublicKey key, String prefix) {
        IndexedTransaction mined = entry.mined();
        Transaction transaction = mined.transaction();
        boolean out = transaction.sender().equals(key);
        String kind = AccountReader.kind(entry, key);
        long fee = out ? transaction.fee().mon() : 0;
        if (transaction instanceof CoinTransaction coins) {
            Address other = new Address(prefix, out ? coins.recipient() : coins.sender());
            return List.of(row(mined, kind, other, coins.amount().mon(), fee, coins.memo()));
        }
        // The fee of operations is a payment of 0 to the sender itself. The coins of holds have their own
        // directions and a sign, so that no program takes them for payments.
        Stream<String> own = out ? Stream.of(row(mined, kind, new Address(prefix, key), 0, fee, "")) : Stream.empty();
        return Stream.concat(
                        own,
                        HoldChanges.operationsOf(transaction)
                                .flatMap(hold -> HoldChanges.of(hold, key, AssetId.ZERO))
                                .map(it -> row(
                                        mined,
                                        it.kind(),
                                        new Address(prefix, it.other()),
                                        it.amount(),
                                        0,
                                        it.terms().memo())))
                .toList();
    }

    private static String row(
            IndexedTransaction mined, String direction, Address other, long amount, long fee, String memo) {
        return String.join(
                        ",",
                        Instant.ofEpochMilli(mined.timestampMillis()).toString(),
                        Long.toString(mined.height()),
                        Integer.toString(mined.position()),
                        mined.transaction().id().toHex(),
                        direction,
                        other.toString(),
                        Long.toString(amount),
                        Long.toString(fee),
                        Long.toString(mined.transaction().nonce()),
                        quoted(memo),
                        mined.block().toHex())
                + "\r\n";
    }

    /** A reward has no transaction, and so no position, id, counterparty, nonce and memo. */
    private static String row(Reward reward) {
        return String.join(
                        ",",
                        Instant.ofEpochMilli(reward.timestampMillis()).toString(),
                        Long.toString(reward.height()),
                        "",
                        "",
                        "reward",
                        "",
                        Long.toString(reward.amount()),
                        "0",
                        "",
                        "\"\"",
                        reward.block().toHex())
                + "\r\n";
    }

    /** This table has quotes around an empty memo too. */
    static String quoted(String memo) {
        return memo.isEmpty() ? "\"\"" : CsvTable.quoted(memo);
    }
}
