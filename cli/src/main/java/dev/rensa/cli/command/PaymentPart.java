package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.HoldAmount;
import dev.rensa.client.view.HoldDetails;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.protocol.transaction.OperationLabel;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The coins of a payment, or one of its operations, for a row of a table.
 *
 * @param amount empty if it moves nothing
 * @param lastDays of the lots that it uses; empty if none of them expires
 */
record PaymentPart(
        String kind,
        String amount,
        String symbol,
        Optional<String> from,
        Optional<String> to,
        String memo,
        String lastDays) {

    /** A row names the last days of so many lots. The JSON has all. */
    private static final int MAX_LOTS = 3;

    /** Takes a sent, received or proven payment. Clearing expired lots is left out, because it changes no balance. */
    static List<PaymentPart> of(JsonObject payment, WalletSession session) {
        Optional<String> sender = payment.findText("sender");
        List<PaymentPart> operations = payment.list("operations", OperationDetails::new).stream()
                .filter(operation -> !operation.kind().equals("clear"))
                .flatMap(operation -> operation.hold().isPresent()
                        ? ofHold(operation, new HoldText(session)).stream()
                        : Stream.of(of(operation, sender)))
                .toList();
        if (!operations.isEmpty()) {
            return operations;
        }
        String kind = payment.findText("kind")
                .filter(Set.of("reward", "mend")::contains)
                .orElse("payment");
        return List.of(new PaymentPart(
                kind,
                Display.number(Coins.ofMon(payment.number("amount")).value()),
                session.coinSymbol(),
                sender,
                payment.findText("recipient"),
                payment.findText("memo").orElse(""),
                ""));
    }

    static PaymentPart of(OperationDetails operation, Optional<String> sender) {
        boolean takesFromHolder = Set.of("reclaim", "revoke").contains(operation.kind());
        return new PaymentPart(
                operation.kind(),
                operation
                        .quantity()
                        .map(quantity -> Display.number(quantity.value()))
                        .orElse(""),
                operation.symbol(),
                takesFromHolder ? operation.holder() : operation.shop().or(() -> sender),
                takesFromHolder ? operation.recipient() : operation.recipient().or(operation::holder),
                operation.memo(),
                lastDays(operation));
    }

    /** One part for each leg. A {@code hold} and what it {@code asks} are not paid; the others have the statement's kinds. */
    private static List<PaymentPart> ofHold(OperationDetails operation, HoldText text) {
        HoldDetails hold = operation.hold().orElseThrow();
        List<PaymentPart> parts = new ArrayList<>();
        Quantity rest = text.quantity(hold.held());
        boolean isNew = operation.kind().equals("hold");
        if (!operation.kind().equals("release")) {
            Quantity moved = operation.taken().map(text::quantity).orElse(rest);
            rest = rest.minus(moved);
            parts.add(ofLeg(operation.kind(), moved, hold.held(), Optional.of(hold.payer()), hold.payee(), hold));
            hold.price()
                    .ifPresent(price -> parts.add(ofLeg(
                            isNew ? "asks" : "price",
                            text.quantity(price),
                            price,
                            Optional.of(hold.payee()),
                            hold.payer(),
                            hold)));
        }
        if (rest.value().signum() > 0) {
            parts.add(ofLeg("release", rest, hold.held(), Optional.empty(), hold.payer(), hold));
        }
        return parts;
    }

    private static PaymentPart ofLeg(
            String kind, Quantity amount, HoldAmount leg, Optional<String> from, String to, HoldDetails hold) {
        return new PaymentPart(
                kind,
                Display.number(amount.value()),
                amount.asset(),
                from,
                Optional.of(to),
                hold.memo(),
                leg.lastDay().map(LocalDate::toString).orElse(""));
    }

    OperationLabel label() {
        return OperationLabel.of(kind, memo);
    }

    private static String lastDays(OperationDetails operation) {
        List<JsonObject> lots = operation.json().list("lots", lot -> lot);
        if (lots.size() < 2) {
            return (lots.isEmpty() ? operation.json() : lots.getFirst())
                    .findText("lastDay")
                    .orElse("");
        }
        String first = lots.stream()
                .limit(MAX_LOTS)
                .map(lot -> lot.findText("lastDay").orElse("never") + " ("
                        + Display.number(new BigDecimal(lot.text("quantity"))) + ")")
                .collect(Collectors.joining(", "));
        return lots.size() > MAX_LOTS ? first + " and " + (lots.size() - MAX_LOTS) + " more" : first;
    }
}
