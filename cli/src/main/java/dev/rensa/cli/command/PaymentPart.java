package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Display;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.OperationDetails;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The coins of a payment, or one of its operations, for a row of a table.
 *
 * @param amount empty if it moves nothing
 */
record PaymentPart(String kind, String amount, String symbol, Optional<String> from, Optional<String> to, String memo) {

    /** Takes a sent, received or proven payment. Clearing expired lots is left out, because it changes no balance. */
    static List<PaymentPart> of(JsonObject payment, WalletSession session) {
        Optional<String> sender = payment.findText("sender");
        List<PaymentPart> operations = payment.list("operations", OperationDetails::new).stream()
                .filter(operation -> !operation.kind().equals("clear"))
                .map(operation -> of(operation, sender))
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
                payment.findText("memo").orElse("")));
    }

    static PaymentPart of(OperationDetails operation, Optional<String> sender) {
        return new PaymentPart(
                operation.kind(),
                operation
                        .quantity()
                        .map(quantity -> Display.number(quantity.value()))
                        .orElse(""),
                operation.symbol(),
                operation.kind().equals("reclaim") ? operation.holder() : sender,
                operation.recipient().or(operation::holder),
                operation.memo());
    }
}
