package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.view.Entry;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;

/** Entries for people. A column that no entry fills is left out. */
final class EntryTable {

    private record Column(String title, Function<Entry, String> cell) {}

    private EntryTable() {}

    static TextTable of(List<Entry> entries, ZoneId zone, boolean withWallets, boolean withIds, WalletSession session) {
        List<Column> columns = List.of(
                new Column("TIME", it -> Display.time(it.time(), zone)),
                new Column("WALLET", it -> withWallets ? session.names().nameOf(it.address()) : ""),
                new Column("WHAT", it -> it.json().findText("shownAs").orElseGet(it::kind)),
                new Column("GAIN OR LOSS", it -> unlessZero(it.netChange())),
                new Column("ON HOLD", it -> unlessZero(it.heldChange())),
                new Column("", it -> it.change().asset()),
                new Column(
                        "WITH",
                        it -> it.counterparty().map(session.names()::nameOf).orElse("")),
                new Column("STATE", it -> it.isFinal() ? "final" : "mined"),
                new Column("MEMO", it -> it.json().findText("shownMemo").orElseGet(it::memo)),
                new Column("REFERENCE", it -> it.reference().orElse("")),
                new Column(
                        "EXPIRY DATE",
                        it -> it.lastDay().map(LocalDate::toString).orElse("")),
                new Column("ID", it -> withIds ? it.paymentId().orElse("") : ""));
        TextTable table = new TextTable(3, 4)
                .row(columns.stream()
                        .map(column ->
                                entries.stream().map(column.cell()).allMatch(String::isEmpty) ? "" : column.title())
                        .toArray());
        entries.forEach(entry -> table.row(
                columns.stream().map(column -> column.cell().apply(entry)).toArray()));
        return table;
    }

    private static String unlessZero(Quantity change) {
        return change.value().signum() == 0 ? "" : Display.signed(change.value());
    }
}
