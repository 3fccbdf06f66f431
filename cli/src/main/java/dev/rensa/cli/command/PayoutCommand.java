package dev.rensa.cli.command;

import dev.rensa.cli.session.Explainer;
import dev.rensa.cli.session.Intent;
import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.ProgressLine;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.PayoutOrder;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PayoutSummary;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Pays the lines of a table. The wallet reads the table, and exactly the lines of the preview are sent. */
@Command(addMethodSubcommands = false) // It is also the holder of its options.
public final class PayoutCommand {

    /** The wallet's limit. */
    private static final int MAX_BYTES = 6 << 20;

    private static final int PREVIEW_LINES = 20;

    @Parameters(
            paramLabel = "FILE",
            description = "CSV or .xlsx with the columns recipient, coins (of an asset: quantity) and optionally memo")
    Path file = Path.of("");

    @Option(names = "--from", paramLabel = "WALLET", description = "who pays; not needed with --issue")
    @Nullable
    String from;

    @Option(names = "--asset", paramLabel = "ASSET", description = "pay this asset instead of coins")
    @Nullable
    String symbol;

    @Option(names = "--issue", description = "issue the amounts, instead of passing on what the wallet has")
    boolean issue;

    @Option(names = "--charset", paramLabel = "NAME", description = "of a CSV file, such as Shift_JIS (default: UTF-8)")
    @Nullable
    String charset;

    @Option(names = "--preview", description = "show all lines, and pay nothing")
    boolean onlyPreview;

    PayoutCommand() {}

    /** A row of the table, with the address that its recipient stands for. */
    private record Row(long line, String recipient, String address, BigDecimal amount, JsonObject json) {

        String memo() {
            return json.findText("memo").orElse("");
        }

        PayoutEntry entry(@Nullable Asset asset) {
            PayoutEntry entry = asset == null
                    ? PayoutEntry.of(Coins.of(amount), address)
                    : PayoutEntry.of(WalletSession.quantity(amount, asset), address);
            return json.has("fee") ? entry.memo(memo()).fee(Coins.ofMon(json.number("fee"))) : entry.memo(memo());
        }
    }

    @Command(
            name = "payout",
            description = {
                "Pay up to 10,000 lines of a table.",
                "Recipients are wallets, contacts or addresses. It shows the lines and asks first, unless you add --yes."
            },
            footer = {
                "payout salaries.xlsx --from cafe --preview",
                "payout bonus.csv --asset POINT --issue --idempotency-key bonus-12 --yes"
            })
    static void payout(@Mixin PayoutCommand options, @Mixin LastDayOption lastDay, @Mixin Sending sending) {
        options.run(lastDay, sending);
    }

    private void run(LastDayOption lastDay, Sending sending) {
        WalletSession session = sending.session();
        Terminal terminal = session.terminal();
        if (issue ? symbol == null : lastDay.text != null) {
            throw CommandFailure.usage("--last-day needs --issue, and --issue needs --asset.");
        }
        byte[] table = UserFiles.read(file, MAX_BYTES, terminal);
        Asset asset = symbol == null || (!issue && session.isCoin(symbol)) ? null : session.asset(symbol);
        RensaWallet payer = payer(asset, sending);
        List<Row> rows = resolve(parse(table, payer, asset, session), session);
        BigDecimal sum = rows.stream().map(Row::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        String what = NameBook.of(payer) + (issue ? " issues " : " pays ") + Display.number(sum) + " "
                + (asset == null ? session.coinSymbol() : asset.symbol()) + " in " + Display.count(rows.size(), "line");
        PayoutOrder order = payer.payout(
                        rows.stream().map(row -> row.entry(asset)).toList())
                .idempotencyKey(sending.key());
        order = issue && asset != null ? lastDay.issuing(order).account(asset.issuerAccount()) : order;
        session.intends(new Intent.Payout(payer, asset == null ? null : asset.symbol(), issue));
        if (onlyPreview) {
            terminal.say(preview(rows, rows.size()));
            terminal.say("Nothing was paid. Without --preview, " + what + ".");
            terminal.result(JsonObject.EMPTY
                    .with("quantity", sum.toPlainString())
                    .with(
                            "lines",
                            rows.stream()
                                    .map(row -> row.json().with("address", row.address()))
                                    .toList()));
            return;
        }
        preview(rows, PREVIEW_LINES).lines().forEach(terminal::note);
        terminal.confirm(what + ". Go on?");

        PayoutSummary payout = send(order, payer, rows, sending);
        terminal.result(payout.json());
        sending.headline(payout.finalLines() == payout.lines(), what, payout.isRepeated() ? payout.createdAt() : null);
        terminal.say("  payout " + payout.id() + ", idempotency key " + payout.idempotencyKey());
    }

    private RensaWallet payer(@Nullable Asset asset, Sending sending) {
        if (from != null) {
            return sending.session().names().wallet(from);
        }
        if (!issue || asset == null) {
            throw CommandFailure.usage("Name the paying wallet with --from, or issue points with --asset and --issue.");
        }
        return sending.issuer(asset);
    }

    private List<JsonObject> parse(byte[] table, RensaWallet payer, @Nullable Asset asset, WalletSession session) {
        HttpCall call = HttpCall.of("POST", "wallets", payer.id(), "previews", "payouts")
                .query("asset", asset == null ? null : asset.symbol())
                .query("charset", charset)
                .body(table, "application/octet-stream")
                .repeatable();
        try {
            return table.length == 0
                    ? List.of()
                    : session.rensa().connection().json(call).list("lines", line -> line);
        } catch (UnknownOutcomeException e) {
            // The call is a POST, but changes nothing.
            throw new WalletUnavailableException("it did not read the table", "", e);
        }
    }

    private List<Row> resolve(List<JsonObject> lines, WalletSession session) {
        List<Row> rows = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        try (ProgressLine progress = session.terminal().progress("Reading " + file)) {
            for (int index = 0; index < lines.size() && wrong.size() < PREVIEW_LINES; index++) {
                progress.show("Finding recipient " + (index + 1) + " of " + lines.size());
                try {
                    rows.add(row(lines.get(index), session));
                } catch (CommandFailure e) {
                    wrong.add("  line " + lines.get(index).number("line") + ": " + e.getMessage());
                }
            }
        }
        if (!wrong.isEmpty() || rows.isEmpty()) {
            String message = lines.isEmpty()
                    ? file + " has no lines below its headings."
                    : "Nothing was paid. Correct " + file + ":";
            throw new CommandFailure(ExitStatus.USAGE, "invalid-lines", message).listing(wrong);
        }
        return rows;
    }

    private static Row row(JsonObject line, WalletSession session) {
        if (line.has("problem")) {
            throw CommandFailure.usage(Display.sentence(line.text("problem")));
        }
        String recipient = line.text("recipient");
        return new Row(
                line.number("line"),
                recipient,
                session.names().address(recipient),
                new BigDecimal(line.text("quantity")),
                line);
    }

    private static TextTable preview(List<Row> rows, int limit) {
        boolean hasFees = rows.stream().anyMatch(row -> row.json().has("fee"));
        TextTable table = new TextTable(0, 2, 3).row("LINE", "TO", "AMOUNT", hasFees ? "FEE" : "", "MEMO");
        rows.stream()
                .limit(limit)
                .forEach(row -> table.row(
                        row.line(),
                        row.recipient(),
                        Display.number(row.amount()),
                        row.json().has("fee") ? Coins.ofMon(row.json().number("fee")) : "",
                        row.memo()));
        return rows.size() > limit ? table.row("…", "--preview shows all") : table;
    }

    private static PayoutSummary send(PayoutOrder order, RensaWallet payer, List<Row> rows, Sending sending) {
        try {
            PayoutSummary payout = sending.guarded(progress -> sending.waits()
                    ? order.sendAndWait(
                            sending.timeout(),
                            now -> progress.show(
                                    now.finalLines() + " of " + Display.count(now.lines(), "line") + " final"))
                    : order.send());
            if (payout.openLines() == 0 && payout.unpaidLines() > 0) {
                throw new PayoutIncompleteException(payout, null);
            }
            return payout;
        } catch (PayoutIncompleteException incomplete) {
            throw new Explainer(sending.session())
                    .explain(incomplete)
                    .listing(unpaid(incomplete.payout(), payer, rows));
        }
    }

    private static List<String> unpaid(PayoutSummary payout, RensaWallet payer, List<Row> rows) {
        TextTable table = new TextTable();
        try {
            List<Payment> lines = payout.unpaidLines() == 0
                    ? List.of()
                    : payer.payoutPayments(payout.id()).all().toList();
            for (int index = 0; index < Math.min(lines.size(), rows.size()); index++) {
                Payment line = lines.get(index);
                if (line.state().isUnpaid()) {
                    table.row(
                            "line " + rows.get(index).line(),
                            rows.get(index).recipient(),
                            line.reason().orElse(line.state().code()));
                }
            }
        } catch (RensaException e) {
            // The outcome matters more than this list, and must not be replaced by "nothing was changed".
            table.row("The unpaid lines could not be read. The wallet's page shows them.");
        }
        return table.lines();
    }
}
