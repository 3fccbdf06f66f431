package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.Received;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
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

    /** Both lists and the result begin with the newest. */
    static List<HistoryLine> merge(List<Payment> sent, List<Received> received) {
        Deque<HistoryLine> left =
                new ArrayDeque<>(sent.stream().map(HistoryLine::of).toList());
        Deque<HistoryLine> right =
                new ArrayDeque<>(received.stream().map(HistoryLine::of).toList());
        List<HistoryLine> merged = new ArrayList<>();
        while (!left.isEmpty() && !right.isEmpty()) {
            merged.add((right.getFirst().isAfter(left.getFirst()) ? right : left).removeFirst());
        }
        merged.addAll(left);
        merged.addAll(right);
        return merged;
    }

    /** Heights decide where they can, because blocks can have the same time. */
    private boolean isAfter(HistoryLine other) {
        boolean bothMined = json.has("height") && other.json.has("height");
        return bothMined ? json.number("height") > other.json.number("height") : time.isAfter(other.time);
    }

    /** Adds one row for coins, or one for each operation. */
    void addTo(TextTable table, ZoneId zone, boolean withId, WalletSession session) {
        boolean isFirst = true;
        for (PaymentPart part : PaymentPart.of(json, session)) {
            table.row(
                    isFirst ? Display.time(time, zone) : "",
                    part.kind(),
                    part.amount(),
                    part.symbol(),
                    part.from().map(session.names()::nameOf).orElse(""),
                    part.to().map(session.names()::nameOf).orElse(""),
                    isFirst ? json.text("state") : "",
                    part.memo(),
                    isFirst && withId && json.text("direction").equals("sent") ? json.text("id") : "");
            isFirst = false;
        }
    }
}
