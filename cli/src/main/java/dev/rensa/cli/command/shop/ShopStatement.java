package dev.rensa.cli.command.shop;

import dev.rensa.cli.session.PeriodOptions;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.AssetReport;
import dev.rensa.client.view.PaymentState;
import dev.rensa.client.view.ShopSum;
import dev.rensa.protocol.transaction.OperationLabel;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one shop is owed: a node's sum and, for a shop of this wallet service, its sales and refunds. */
public record ShopStatement(Asset asset, String address, PeriodOptions.Days days, WalletSession session) {

    /** More rows belong into a spreadsheet. */
    private static final int SHOWN_ROWS = 100;

    private static final int JSON_ROWS = 10_000;

    /** The sum can still be shown after these refusals. */
    private static final Set<String> WITHOUT_TABLE = Set.of("shop-is-issuer", "too-many-rows");

    private static final Map<String, String> MARKS = Map.of(
            "above-sale", "exceeds its sale",
            "other-account", "goes to another account",
            "unknown-sale", "has no known sale",
            "unchecked", "earlier refunds are unknown");

    /** The wallet service's answer for one account. */
    private record Table(RensaWallet wallet, int account, JsonObject json) {}

    /** Shows the statement, and writes the files that are given. */
    public void show(@Nullable Path csv, @Nullable Path proof) {
        boolean wantsFiles = csv != null || proof != null;
        JsonObject page = sumsOfNode();
        ShopSum ofNode = ShopSum.listOf(page).getFirst();
        Optional<Table> table = table(wantsFiles);
        if (wantsFiles && table.isEmpty()) {
            throw CommandFailure.usage("None of your wallets has this address, so only its sum is known."
                    + " Ask the shop's own wallet service, or leave --csv and --proof out.");
        }
        Optional<Table> complete = table.filter(it -> it.json().flag("complete"));
        ShopSum sum = ofNode.isComplete() || complete.isEmpty()
                ? ofNode
                : new ShopSum(ofNode.shop(), figure(complete.get().json(), "owed"), ofNode.isClosed(), true);
        showSum(sum);
        table.ifPresent(it -> showTable(it.json()));
        AssetReport given = new AssetReport(page);
        GivenByShops.showOne(given, session);
        JsonObject result = JsonObject.EMPTY
                .with("shop", sum.shop())
                .with("quantity", sum.redeemed().value().toPlainString())
                .with("closed", sum.isClosed())
                .with("complete", sum.isComplete())
                .with("issued", only(given.issuedByShop()))
                .with("revoked", only(given.revokedByShop()))
                .with("issuesComplete", given.hasAllIssues())
                .with("settlement", table.map(Table::json).orElse(null));
        if (!sum.isComplete()) {
            throw CommandFailure.partial(
                    result, "incomplete-sum", "Do not settle this sum. Give the wallet a node that has all blocks.");
        }
        if (wantsFiles) {
            write(
                    complete.orElseThrow(() -> CommandFailure.partial(
                            result, "incomplete-table", "No file was written, because the table is incomplete.")),
                    csv,
                    proof);
        }
        session.terminal().result(result);
    }

    private JsonObject sumsOfNode() {
        HttpCall call = HttpCall.get("assets", asset.symbol(), "shops")
                .query("from", days.first())
                .query("to", days.last())
                .query("shop", address);
        return session.rensa().connection().json(call);
    }

    private static String only(Map<String, Quantity> ofOneShop) {
        return ofOneShop.values().iterator().next().value().toPlainString();
    }

    private Optional<Table> table(boolean isNeeded) {
        int limit = session.terminal().wantsJson() ? JSON_ROWS : SHOWN_ROWS;
        try (var _ = session.terminal().progress("Reading the shop's sales")) {
            return session.names().holderOf(address).map(wallet -> {
                int account = wallet.addresses().indexOf(address.toLowerCase(Locale.ROOT));
                HttpCall call = call(wallet, account, "settlement").query("limit", limit);
                return new Table(wallet, account, session.rensa().connection().json(call));
            });
        } catch (RefusalException e) {
            if (isNeeded || !WITHOUT_TABLE.contains(e.code())) {
                throw e;
            }
            if (e.code().equals("too-many-rows")) {
                session.terminal().note("The refunds were not checked. " + Display.sentence(e.detail()));
            }
            return Optional.empty();
        } catch (WalletUnavailableException e) {
            if (isNeeded) {
                throw e;
            }
            session.terminal().note("The refunds were not checked, because the wallet gave no table. Try fewer days.");
            return Optional.empty();
        }
    }

    private HttpCall call(RensaWallet wallet, int account, String route) {
        return HttpCall.get("wallets", wallet.id(), route)
                .query("asset", asset.symbol())
                .query("from", days.first())
                .query("to", days.last())
                .query("account", account);
    }

    private void showSum(ShopSum sum) {
        Terminal terminal = session.terminal();
        terminal.say("Redeemed at " + session.names().nameOf(address) + ", less refunds, from " + days + " ("
                + Display.zone(asset.offset()) + "): " + Display.amount(sum.redeemed()));
        if (!sum.isComplete()) {
            terminal.say("The node lacks earlier redemptions and refunds of this period,"
                    + " so the sum may be too low or too high.");
        }
        if (!sum.isClosed()) {
            terminal.say(PeriodOptions.NOT_OVER);
        }
    }

    private void showTable(JsonObject table) {
        Terminal terminal = session.terminal();
        if (table.number("rowCount") > SHOWN_ROWS) {
            terminal.say("The period has " + Display.count(table.integer("rowCount"), "row") + ". --csv writes them.");
            showRows(table.list("doubtfulRows", row -> row));
        } else {
            showRows(table.list("rows", row -> row));
        }
        terminal.say("Sold " + Display.amount(figure(table, "sold")) + ", refunded "
                + Display.amount(figure(table, "refunded")) + ".");
        Quantity doubtful = figure(table, "doubtful");
        if (doubtful.value().signum() > 0) {
            terminal.say(
                    "Doubtful refunds lower the sum by " + Display.amount(doubtful) + ". Ask the issuer about them.");
        }
        if (!table.flag("complete")) {
            terminal.say("The table is incomplete, because the wallet has not read all blocks for this shop."
                    + " Try again later, or give the wallet a node that has all blocks.");
        } else if (table.flag("differsFromNode")) {
            terminal.say("The node's sum differs from this table. Either the shop's own account has sent a redemption"
                    + " or a refund, or the node is wrong.");
        }
    }

    private void showRows(List<JsonObject> newestFirst) {
        if (newestFirst.isEmpty()) {
            return;
        }
        TextTable table = new TextTable(2).row("TIME", "WHAT", "AMOUNT", "DOUBT", "MEMO");
        for (JsonObject row : newestFirst.reversed()) {
            table.row(
                    Display.time(row.instant("atMillis"), asset.offset()),
                    row.text("kind"),
                    Display.signed(new BigDecimal(row.text("quantity"))),
                    row.texts("marks").stream()
                            .map(mark -> MARKS.getOrDefault(mark, mark))
                            .collect(Collectors.joining(", ")),
                    OperationLabel.of(row.text("kind"), row.text("memo")).memo());
        }
        session.terminal().say(table);
    }

    private void write(Table table, @Nullable Path csv, @Nullable Path proof) {
        Terminal terminal = session.terminal();
        if (csv != null) {
            HttpCall call = call(table.wallet(), table.account(), "settlement.csv");
            try (var _ = terminal.progress("Writing " + csv)) {
                UserFiles.write(csv, session.rensa().connection().bytes(call.header("Accept", "*/*")));
            }
            terminal.say("The table is in " + csv + ".");
        }
        if (proof != null) {
            try (var _ = terminal.progress("Collecting receipts for " + proof)) {
                writeProof(table, proof);
            }
            session.tellHowToVerify("proof", proof);
        }
    }

    private void writeProof(Table table, Path file) {
        JsonObject json = table.json();
        ShopProof proof = new ShopProof(json.text("shop"), days, figure(json, "sold"), figure(json, "refunded"));
        Where where = Where.asset(asset.symbol())
                .account(table.account())
                .days(days.first(), days.last(), asset.offset())
                .state(PaymentState.FINAL)
                .pageSize(1_000);
        Stream<String> receipts = table.wallet()
                .received(where)
                .all()
                .filter(payment -> payment.height() <= json.number("height"))
                .filter(payment -> payment.operations().stream().anyMatch(proof::counts))
                .map(payment -> session.rensa().payments().receiptOfReceived(payment.id()));
        UserFiles.write(file, out -> proof.write(receipts.iterator(), out));
    }

    private Quantity figure(JsonObject table, String field) {
        return Quantity.of(table.object(field).text("quantity"), asset.symbol());
    }
}
