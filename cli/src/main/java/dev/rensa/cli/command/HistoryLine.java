package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.Received;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;

/**
 * A sent or received payment in a list.
 *
 * @param json the wallet's answer, with the field {@code direction}
 */
record HistoryLine(JsonObject json, Instant time) {

    static HistoryLine of(Payment payment) {
        return new HistoryLine(
                payment.json().with("direction", "sent"), payment.blockTime().orElseGet(payment::createdAt));
    }

    static HistoryLine of(Received payment) {
        return new HistoryLine(payment.json().with("direction", "received"), payment.time());
    }

    static TextTable table(List<HistoryLine> lines, ZoneId zone, boolean withIds, WalletSession session) {
        String lastDay = lines.stream().anyMatch(line -> line.hasLastDays(session)) ? "EXPIRY DATE" : "";
        TextTable table = new TextTable(2)
                .row("TIME", "WHAT", "AMOUNT", "", "FROM", "TO", "STATE", "MEMO", lastDay, withIds ? "ID" : "");
        if (!session.terminal().wantsJson()) {
            lines.forEach(line -> line.addTo(table, zone, withIds, session));
        }
        return table;
    }

    private boolean hasLastDays(WalletSession session) {
        return PaymentPart.of(json, session).stream()
                .anyMatch(part -> !part.lastDays().isEmpty());
    }

    /** Adds one row for coins, or one for each operation and each leg of a hold. */
    private void addTo(TextTable table, ZoneId zone, boolean withId, WalletSession session) {
        boolean isFirst = true;
        List<PaymentPart> parts = PaymentPart.of(json, session).stream()
                .sorted(Comparator.comparing(part -> part.label().secondary()))
                .toList();
        for (PaymentPart part : parts) {
            table.row(
                    isFirst ? Display.time(time, zone) : "",
                    part.label().name(),
                    part.amount(),
                    part.symbol(),
                    part.from().map(session.names()::nameOf).orElse(""),
                    part.to().map(session.names()::nameOf).orElse(""),
                    isFirst ? json.text("state") : "",
                    part.label().memo(),
                    part.lastDays(),
                    isFirst && withId && json.text("direction").equals("sent") ? json.text("id") : "");
            isFirst = false;
        }
    }
}
