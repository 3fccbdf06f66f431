package dev.rensa.cli.command;

import dev.rensa.client.http.HttpCall;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The headings that the user names in a table of customers. */
final class ColumnOptions {

    private static final String HEADING = "HEADING";

    @Option(names = "--customer-column", paramLabel = HEADING, description = "the column with the customer's number")
    @Nullable
    String customer;

    @Option(names = "--balance-column", paramLabel = HEADING, description = "the column with the amount to issue")
    @Nullable
    String balance;

    @Option(names = "--last-day-column", paramLabel = HEADING, description = "the column with the expiry date, or none")
    @Nullable
    String lastDay;

    @Option(
            names = "--name-column",
            paramLabel = HEADING,
            description = "the column with the name, or none; repeat it for a name in several columns")
    List<String> name = new ArrayList<>();

    @Option(
            names = "--memo-column",
            paramLabel = HEADING,
            description = "write this column into the ledger, where everybody in the network can read it for good")
    @Nullable
    String memo;

    HttpCall addTo(HttpCall reading) {
        return reading.query("customerColumn", customer)
                .query("balanceColumn", balance)
                .query("lastDayColumn", lastDay)
                .query("nameColumn", name.isEmpty() ? null : String.join("\n", name))
                .query("memoColumn", memo);
    }
}
