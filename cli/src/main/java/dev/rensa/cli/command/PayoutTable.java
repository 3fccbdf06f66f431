package dev.rensa.cli.command;

import dev.rensa.cli.session.Explainer;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.ProgressLine;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.client.view.Asset;
import dev.rensa.protocol.asset.Day;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table of payments or balances, as the wallet service has read it.
 *
 * @param answer also tells which columns and lines were read
 */
record PayoutTable(Path file, List<Line> lines, JsonObject answer) {

    static final String CHARSET = "of a CSV file, such as Shift_JIS (default: UTF-8)";

    /** The wallet's limit. */
    static final int MAX_BYTES = 6 << 20;

    /** A question shows so many lines, and a remark or an error names so many. */
    static final int MAX_SHOWN = 20;

    /** A row of the table. */
    record Line(JsonObject json) {

        long number() {
            return json.number("line");
        }

        String recipient() {
            return json.text("recipient");
        }

        BigDecimal amount() {
            return new BigDecimal(json.text("quantity"));
        }

        String memo() {
            return json.findText("memo").orElse("");
        }

        /** A date, {@code never}, or empty for the default. */
        String lastDay() {
            return json.findText("lastDay").orElse("");
        }

        boolean isZero() {
            return amount().signum() == 0;
        }

        boolean hasExpired(LocalDate today) {
            return date().filter(today::isAfter).isPresent();
        }

        /** The wallet would name only the first such line. */
        void requireNearDay(LocalDate today) {
            LocalDate latest = today.plusDays(Day.MAX_AHEAD);
            if (!isZero() && date().filter(latest::isBefore).isPresent()) {
                throw CommandFailure.usage("The expiry date " + lastDay() + " is too far away. Write a day up to "
                        + latest + ", or `never`.");
            }
        }

        private Optional<LocalDate> date() {
            return json.findText("lastDay").filter(day -> !day.equals("never")).map(LocalDate::parse);
        }

        PayoutEntry entry(String address, @Nullable Asset asset) {
            PayoutEntry entry = (asset == null
                            ? PayoutEntry.of(Coins.of(amount()), address)
                            : PayoutEntry.of(WalletSession.quantity(amount(), asset), address))
                    .memo(memo());
            entry = json.has("fee") ? entry.fee(Coins.ofMon(json.number("fee"))) : entry;
            return switch (lastDay()) {
                case "" -> entry;
                case "never" -> entry.forever();
                default -> entry.lastDay(LocalDate.parse(lastDay()));
            };
        }
    }

    /**
     * The call that lets the wallet service read a table. It changes nothing.
     *
     * @param kind {@code remarks} for payments, or {@code customers}
     */
    static HttpCall reading(RensaWallet payer, @Nullable Asset asset, @Nullable String charset, String kind) {
        return HttpCall.of("POST", "wallets", payer.id(), "previews", "payouts")
                .query("asset", asset == null ? null : asset.symbol())
                .query("charset", charset)
                .header("Prefer", "preview=" + kind)
                .repeatable();
    }

    static PayoutTable read(Path file, byte[] content, HttpCall reading, WalletSession session) {
        try {
            JsonObject answer = content.length == 0
                    ? JsonObject.EMPTY
                    : session.rensa().connection().json(reading.body(content, "application/octet-stream"));
            List<Line> lines = answer.list("lines", Line::new);
            if (lines.isEmpty()) {
                throw new CommandFailure(ExitStatus.USAGE, "invalid-lines", file + " has no lines below its headings.");
            }
            return new PayoutTable(file, lines, answer);
        } catch (UnknownOutcomeException e) {
            // The call is a POST, but changes nothing.
            throw new WalletUnavailableException("it did not read the table", "", e);
        }
    }

    /** Passes each line to a check, and ends the command with the lines that are wrong. */
    void checkEach(Consumer<Line> check, Terminal terminal) {
        List<String> wrong = new ArrayList<>();
        try (ProgressLine progress = terminal.progress("Reading " + file)) {
            for (int index = 0; index < lines.size() && wrong.size() < MAX_SHOWN; index++) {
                progress.show("Finding recipient " + (index + 1) + " of " + lines.size());
                Line line = lines.get(index);
                try {
                    if (line.json().has("problem")) {
                        throw CommandFailure.usage(Display.sentence(line.json().text("problem")));
                    }
                    check.accept(line);
                } catch (CommandFailure e) {
                    wrong.add("  line " + line.number() + ": " + e.getMessage());
                }
            }
        }
        if (!wrong.isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "invalid-lines", "Nothing was paid. Correct " + file + ":")
                    .listing(wrong);
        }
    }

    /**
     * What the user should know before paying, although nothing is wrong.
     *
     * @param account tells which lines have the same recipient
     */
    List<String> remarks(List<Line> paid, Function<Line, String> account) {
        Map<List<Object>, List<Line>> equal = paid.stream()
                .collect(Collectors.groupingBy(
                        line -> List.of(account.apply(line), line.amount(), line.memo(), line.lastDay()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<String> repeated = equal.values().stream()
                .filter(group -> group.size() > 1)
                .map(group -> String.join(" = ", first(numbers(group))))
                .toList();
        List<String> ignored = answer.texts("ignoredColumns");
        List<Line> around = new ArrayList<>(answer.list("titles", Line::new));
        answer.findObject("total").map(Line::new).ifPresent(around::add);
        return Stream.of(
                        remark("Repeated lines, each of which is paid", repeated),
                        Optional.of("Ignored columns: " + String.join(", ", ignored) + ".")
                                .filter(_ -> !ignored.isEmpty()),
                        remark("Skipped lines, which are titles or the total", numbers(around)),
                        remark(
                                "Skipped lines, whose amount is 0",
                                numbers(lines.stream().filter(Line::isZero).toList())))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The columns that were read, each with its {@code heading} and what it is {@code readAs}. */
    List<JsonObject> columns() {
        return answer.list("columns", column -> column);
    }

    /** Adds the file's line to the refusal of one of the lines that were sent. */
    static RuntimeException inLine(RefusalException refusal, List<Line> sent, WalletSession session) {
        int position = refusal.operation().orElse(sent.size());
        if (position >= sent.size()) {
            return refusal;
        }
        CommandFailure failure = new Explainer(session).explain(refusal);
        return new CommandFailure(
                failure.status(), failure.code(), "Line " + sent.get(position).number() + ": " + failure.getMessage());
    }

    static Optional<String> remark(String what, List<String> items) {
        return items.isEmpty() ? Optional.empty() : Optional.of(what + ": " + String.join(", ", first(items)) + ".");
    }

    static List<String> numbers(List<Line> some) {
        return some.stream().map(line -> Long.toString(line.number())).toList();
    }

    private static List<String> first(List<String> items) {
        return items.size() <= MAX_SHOWN
                ? items
                : Stream.concat(items.stream().limit(MAX_SHOWN), Stream.of((items.size() - MAX_SHOWN) + " more"))
                        .toList();
    }

    static BigDecimal sum(List<Line> some) {
        return some.stream().map(Line::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    static TextTable preview(List<Line> shown, int limit) {
        TextTable table = new TextTable(0, 3, 4)
                .row(
                        "LINE",
                        "TO",
                        heading("NAME", "name", shown),
                        "AMOUNT",
                        heading("FEE", "fee", shown),
                        heading("EXPIRY DATE", "lastDay", shown),
                        heading("MEMO", "memo", shown));
        shown.stream()
                .limit(limit)
                .forEach(line -> table.row(
                        line.number(),
                        line.recipient(),
                        line.json().findText("name").orElse(""),
                        Display.number(line.amount()),
                        line.json().has("fee") ? Coins.ofMon(line.json().number("fee")) : "",
                        line.lastDay(),
                        line.memo()));
        return shown.size() > limit ? table.row("…", "--preview shows all") : table;
    }

    private static String heading(String text, String field, List<Line> shown) {
        return shown.stream().anyMatch(line -> line.json().has(field)) ? text : "";
    }
}
