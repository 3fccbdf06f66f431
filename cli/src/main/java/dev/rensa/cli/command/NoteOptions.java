package dev.rensa.cli.command;

import dev.rensa.client.PaymentOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The user's own data of a payment, which stays in the wallet service. */
final class NoteOptions {
    @Option(
            names = "--reference",
            paramLabel = "TEXT",
            description = "your private name for it, such as an order number")
    @Nullable
    String reference;

    @Option(names = "--metadata", paramLabel = "NAME=TEXT", description = "a further private text; up to 10 times")
    Map<String, String> metadata = new LinkedHashMap<>();

    PaymentOrder addTo(PaymentOrder order) {
        PaymentOrder noted = reference == null ? order : order.reference(reference);
        for (Map.Entry<String, String> each : metadata.entrySet()) {
            noted = noted.metadata(each.getKey(), each.getValue());
        }
        return noted;
    }
}
