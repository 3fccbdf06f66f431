package dev.rensa.cli.command;

import dev.rensa.cli.command.PayoutTable.Line;
import dev.rensa.cli.session.Explainer;
import dev.rensa.cli.session.Intent;
import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.PayoutOrder;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PayoutSummary;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Pays the lines of a table. The wallet reads the table, and exactly the lines of the preview are sent. */
@Command(addMethodSubcommands = false) // It is also the holder of its options.
public final class PayoutCommand {

    @Parameters(
            paramLabel = "FILE",
            description =
                    "CSV or .xlsx with the columns recipient, coins (of an asset: quantity) and optionally memo and lastDay")
    Path file = Path.of("");

    @Option(names = "--from", paramLabel = "WALLET", description = "who pays; not needed with --issue")
    @Nullable
    String from;

    @Option(names = "--asset", paramLabel = "ASSET", description = "pay this asset instead of coins")
    @Nullable
    String symbol;

    @Option(names = "--issue", description = "issue the amounts, instead of passing on what the wallet has")
    boolean issue;

    @Option(names = "--charset", paramLabel = "NAME", description = PayoutTable.CHARSET)
    @Nullable
    String charset;

    @Option(names = "--preview", description = "show all lines, and pay nothing")
    boolean onlyPreview;

    PayoutCommand() {}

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
        byte[] content = UserFiles.read(file, PayoutTable.MAX_BYTES, terminal);
        Asset asset = symbol == null || (!issue && session.isCoin(symbol)) ? null : session.asset(symbol);
        RensaWallet payer = payer(asset, sending);
        PayoutTable table =
                PayoutTable.read(file, content, PayoutTable.reading(payer, asset, charset, "remarks"), session);
        List<Line> rows = payable(table, asset, session);
        Function<Line, String> address = line -> session.names().address(line.recipient());
        List<String> remarks = table.remarks(rows, address.andThen(text -> text.toLowerCase(Locale.ROOT)));
        BigDecimal sum = PayoutTable.sum(rows);
        String what = NameBook.of(payer) + (issue ? " issues " : " pays ") + Display.number(sum) + " "
                + (asset == null ? session.coinSymbol() : asset.symbol()) + " in " + Display.count(rows.size(), "line");
        PayoutOrder order = payer.payout(rows.stream()
                        .map(row -> row.entry(address.apply(row), asset))
                        .toList())
                .idempotencyKey(sending.key());
        order = issue && asset != null ? lastDay.issuing(order).account(asset.issuerAccount()) : order;
        session.intends(new Intent.Payout(payer, asset == null ? null : asset.symbol(), issue));
        if (onlyPreview) {
            List<JsonObject> lines = rows.stream()
                    .map(row -> row.json().with("address", address.apply(row)))
                    .toList();
            terminal.say(PayoutTable.preview(rows, rows.size()));
            remarks.forEach(terminal::say);
            terminal.say("Nothing was paid. Without --preview, " + what + ".");
            terminal.result(JsonObject.EMPTY
                    .with("quantity", sum.toPlainString())
                    .with("lines", lines)
                    .with("remarks", remarks));
            return;
        }
        PayoutTable.preview(rows, PayoutTable.MAX_SHOWN).lines().forEach(terminal::note);
        remarks.forEach(terminal::note);
        terminal.confirm(what + ". Go on?");
        terminal.result(pay(order, payer, rows, what, sending).json());
    }

    private List<Line> payable(PayoutTable table, @Nullable Asset asset, WalletSession session) {
        table.checkEach(
                line -> {
                    if (!line.isZero()) {
                        requireLivingDay(line, asset);
                        session.names().address(line.recipient());
                    }
                },
                session.terminal());
        List<Line> rows = table.lines().stream().filter(line -> !line.isZero()).toList();
        if (rows.isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "invalid-lines", "All amounts of " + file + " are 0.");
        }
        return rows;
    }

    private void requireLivingDay(Line line, @Nullable Asset asset) {
        if (!issue && !line.lastDay().isEmpty()) {
            throw CommandFailure.usage(
                    "An expiry date needs --issue. A transfer keeps the expiry dates of its points.");
        }
        if (asset != null && line.hasExpired(asset.today())) {
            throw CommandFailure.usage("The expiry date " + line.lastDay() + " has passed.");
        }
        if (asset != null) {
            line.requireNearDay(asset.today());
        }
    }

    private RensaWallet payer(@Nullable Asset asset, Sending sending) {
        if (from != null) {
            return sending.payer(from);
        }
        if (!issue || asset == null) {
            throw CommandFailure.usage("Name the paying wallet with --from, or issue points with --asset and --issue.");
        }
        return sending.issuer(asset);
    }

    /** Sends a payout and shows its outcome. Takes a phrase such as {@code cafe pays 3 RNS in 2 lines}. */
    static PayoutSummary pay(PayoutOrder order, RensaWallet payer, List<Line> rows, String what, Sending sending) {
        PayoutSummary payout = send(order, payer, rows, sending);
        sending.headline(payout.finalLines() == payout.lines(), what, payout.isRepeated() ? payout.createdAt() : null);
        sending.session().terminal().say("  payout " + payout.id() + ", idempotency key " + payout.idempotencyKey());
        return payout;
    }

    private static PayoutSummary send(PayoutOrder order, RensaWallet payer, List<Line> rows, Sending sending) {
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
        } catch (RefusalException refusal) {
            throw PayoutTable.inLine(refusal, rows, sending.session());
        } catch (PayoutIncompleteException incomplete) {
            throw new Explainer(sending.session())
                    .explain(incomplete)
                    .listing(unpaid(incomplete.payout(), payer, rows));
        }
    }

    private static List<String> unpaid(PayoutSummary payout, RensaWallet payer, List<Line> rows) {
        TextTable table = new TextTable();
        try {
            List<Payment> lines = payout.unpaidLines() == 0
                    ? List.of()
                    : payer.payoutPayments(payout.id()).all().toList();
            for (int index = 0; index < Math.min(lines.size(), rows.size()); index++) {
                Payment line = lines.get(index);
                if (line.state().isUnpaid()) {
                    table.row(
                            "line " + rows.get(index).number(),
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
