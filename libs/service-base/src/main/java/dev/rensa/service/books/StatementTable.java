package dev.rensa.service.books;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.OperationLabel;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;

/**
 * Writes the statement of one asset as a table for spreadsheets, for wallet and explorer. The first row has the opening
 * balance, and the last the closing balance, so a table that was cut off shows it.
 */
public final class StatementTable {
    private final CsvTable table;
    private final Style style;
    private long balance;
    private long held;

    /** How amounts, addresses and times are written. */
    public record Style(String symbol, int decimals, String addressPrefix, ZoneId zone) {}

    /** Writes the names of the columns, and what could be spent and was on hold at the start of the period. */
    public StatementTable(OutputStream out, Style style, BookPeriod period, long balance, long held)
            throws IOException {
        this.style = style;
        this.balance = balance;
        this.held = held;
        table = new CsvTable(
                out,
                "time",
                "kind",
                "amount",
                "balance",
                "symbol",
                "memo",
                "counterparty",
                "account",
                "last_day",
                "height",
                "transaction",
                "shown_as",
                "shown_memo",
                "held_amount",
                "held",
                "net_amount",
                "hold");
        (period.hasStart() ? table.time(period.fromMillis(), style.zone()) : table.empty(1)).text("opening");
        writeBalances();
    }

    /**
     * Adds a row.
     *
     * @param atMillis the time of its block, or the last millisecond of a lot that expires
     * @param account the index in its wallet; 0 for an address
     */
    public void add(long atMillis, int account, Posting posting) throws IOException {
        balance = Math.addExact(balance, posting.amount());
        held = Math.addExact(held, posting.held());
        int decimals = style.decimals();
        PublicKey other = posting.counterparty();
        TransactionId transaction = posting.transaction();
        Hash hold = posting.hold();
        OperationLabel label = posting.label();
        boolean isInBlock = posting.kind() != EntryKind.EXPIRY || transaction != null;

        table.time(atMillis, style.zone()).text(posting.kind().code());
        table.amount(posting.amount(), decimals).amount(balance, decimals).text(style.symbol());
        table.text(posting.memo()).text(other == null ? null : new Address(style.addressPrefix(), other).toString());
        table.number((long) account).text(posting.book().lastDay().toText());
        table.number(isInBlock ? posting.height() : null).text(transaction == null ? null : transaction.toHex());
        table.text(label.name()).text(label.memo());
        table.amount(posting.held(), decimals).amount(held, decimals);
        table.amount(posting.amount() + posting.held(), decimals).text(hold == null ? null : hold.toHex());
        table.endRow();
    }

    /** What can be spent after the rows so far. */
    public long balance() {
        return balance;
    }

    /**
     * Writes the closing balance, and flushes the table.
     *
     * @param lastMillis the last millisecond that the rows cover
     */
    public void finish(long lastMillis) throws IOException {
        table.time(lastMillis, style.zone()).text("closing");
        writeBalances();
        table.flush();
    }

    private void writeBalances() throws IOException {
        table.empty(1).amount(balance, style.decimals()).text(style.symbol()).empty(9);
        table.amount(held, style.decimals()).empty(2).endRow();
    }
}
