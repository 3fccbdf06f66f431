package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.Received;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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

    /** What an issuer's request changes about the standing of a wallet's accounts, if anything. */
    static Optional<HistoryLine> ofStanding(Payment payment, RensaWallet wallet) {
        List<JsonObject> changes = payment.operations().stream()
                .filter(each -> Set.of("admit", "freeze", "unfreeze").contains(each.kind()))
                .filter(each ->
                        each.holder().filter(wallet.addresses()::contains).isPresent())
                .map(OperationDetails::json)
                .toList();
        return changes.isEmpty() || payment.walletId().equals(wallet.id())
                ? Optional.empty()
                : Optional.of(new HistoryLine(
                        payment.json().with("direction", "standing").with("operations", changes),
                        of(payment).time()));
    }

    /** Both lists and the result begin with the newest. */
    static List<HistoryLine> merge(List<HistoryLine> one, List<HistoryLine> other) {
        Deque<HistoryLine> left = new ArrayDeque<>(one);
        Deque<HistoryLine> right = new ArrayDeque<>(other);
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

    boolean hasLastDays(WalletSession session) {
        return PaymentPart.of(json, session).stream()
                .anyMatch(part -> !part.lastDays().isEmpty());
    }

    /** Adds one row for coins, or one for each operation and each leg of a hold. */
    void addTo(TextTable table, ZoneId zone, boolean withId, WalletSession session) {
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
