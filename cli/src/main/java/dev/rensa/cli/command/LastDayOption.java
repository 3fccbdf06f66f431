package dev.rensa.cli.command;

import dev.rensa.cli.session.ArgumentTypes;
import dev.rensa.client.PayoutOrder;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.Operation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The last day of what is issued. */
final class LastDayOption {

    @Option(
            names = "--last-day",
            paramLabel = "DAY",
            description = "the expiry date (inclusive), such as 2027-03-31, or never (default: the asset's validity)")
    @Nullable
    String text;

    /** Refuses a mistyped day before anything is changed. */
    void check() {
        var _ = forApi();
    }

    /** A date, {@code never}, or null for the default. */
    @Nullable
    String forApi() {
        return text == null || text.equals("never")
                ? text
                : ArgumentTypes.day(text).toString();
    }

    Operation issue(Quantity quantity, String recipient) {
        return switch (text) {
            case null -> Operation.issue(quantity, recipient);
            case "never" -> Operation.issueForever(quantity, recipient);
            default -> Operation.issue(quantity, recipient, ArgumentTypes.day(text));
        };
    }

    PayoutOrder issuing(PayoutOrder order) {
        return switch (text) {
            case null -> order.issuing();
            case "never" -> order.issuingForever();
            default -> order.issuing(ArgumentTypes.day(text));
        };
    }
}
