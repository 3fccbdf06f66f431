package dev.rensa.cli.command;

import dev.rensa.cli.command.shop.GivenByShops;
import dev.rensa.cli.command.shop.ShopStatement;
import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.PeriodOptions;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.ExportKind;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.PaymentOrder;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.AssetReport;
import dev.rensa.client.view.Totals;
import dev.rensa.client.view.WalletReport;
import dev.rensa.protocol.transaction.OperationLabel;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The statement of an asset, or of a wallet. */
@Command(addMethodSubcommands = false) // It is also the holder of its options.
public final class StatementCommand {

    /** More rows belong into a spreadsheet. */
    private static final int MAX_ROWS = 10_000;

    @Option(names = "--csv", paramLabel = "FILE", description = "also write it as a table for spreadsheets")
    @Nullable
    Path csv;

    @Option(
            names = "--proof",
            paramLabel = "FILE",
            description = "write a proof: of an asset's past days, or with --shop of its sales and refunds")
    @Nullable
    Path proof;

    @Option(names = "--by", paramLabel = "WALLET", description = "who asks for the proof (default: the issuer)")
    @Nullable
    String certifier;

    @Option(
            names = "--wallet",
            paramLabel = "WALLET",
            description = "the statement of this wallet, with every change of its balance")
    @Nullable
    String walletName;

    @Option(names = "--shop", paramLabel = "SHOP", description = "one shop's sum, sales and refunds")
    @Nullable
    String shop;

    @Option(names = "--zone", paramLabel = "ZONE", description = "with --wallet: " + BalanceCommand.ZONE)
    @Nullable
    ZoneId zone;

    StatementCommand() {}

    @Command(
            name = "statement",
            description = {
                "Show the figures of an asset or of a wallet for a period.",
                "The default is this month up to today."
            },
            footer = {
                "statement POINT",
                "statement POINT --month 2026-11 --proof november.json --csv november.csv",
                "statement POINT --wallet hanako --from 2026-11-01 --to 2026-12-31"
            })
    static void statement(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "ASSET",
                            description = "default: the network's only asset; with --wallet, the coin")
                    @Nullable
                    String symbol,
            @Mixin PeriodOptions period,
            @Mixin StatementCommand options,
            @Mixin Sending sending) {
        if (options.shop != null && (options.walletName != null || options.certifier != null)) {
            throw CommandFailure.usage(
                    "--shop names the wallet, and its proof sends nothing. Leave --wallet and --by out.");
        }
        options.checkFiles(sending.session().terminal());
        if (options.walletName == null) {
            options.ofAsset(
                    symbol == null
                            ? onlyAsset(sending.session())
                            : sending.session().asset(symbol),
                    period,
                    sending);
        } else {
            options.ofWallet(sending.session().names().wallet(options.walletName), symbol, period, sending.session());
        }
    }

    private void checkFiles(Terminal terminal) {
        if (csv != null
                && proof != null
                && csv.toAbsolutePath()
                        .normalize()
                        .equals(proof.toAbsolutePath().normalize())) {
            throw CommandFailure.usage("--csv and --proof need different files.");
        }
        if (csv != null) {
            ExportKind ofAsset = shop == null ? ExportKind.ASSET_STATEMENT : ExportKind.SHOP_STATEMENT;
            UserFiles.requireWritable(csv, walletName == null ? ofAsset : ExportKind.WALLET_STATEMENT, terminal);
        }
        if (proof != null) {
            UserFiles.requireWritable(proof, shop == null ? ExportKind.PROOF : ExportKind.SHOP_PROOF, terminal);
        }
    }

    private static Asset onlyAsset(WalletSession session) {
        session.requireAssets();
        List<Asset> assets = session.rensa().assets().list().items();
        if (assets.size() != 1) {
            throw CommandFailure.usage("Name an asset, or a wallet with --wallet. " + session.knownAssets());
        }
        return session.asset(assets.getFirst().symbol());
    }

    private void ofAsset(Asset asset, PeriodOptions period, Sending sending) {
        if (zone != null) {
            throw CommandFailure.usage("The days of " + asset.symbol() + " are always those of "
                    + Display.zone(asset.offset()) + ". Leave --zone out.");
        }
        WalletSession session = sending.session();
        Terminal terminal = session.terminal();
        PeriodOptions.Days days = period.days(asset.today());
        if (shop != null) {
            new ShopStatement(asset, session.names().address(shop), days, session).show(csv, proof);
            return;
        }
        String receipt = proof == null ? "" : certify(asset, days, sending);
        AssetReport report = session.rensa().assets().statement(asset.symbol(), days.first(), days.last());
        terminal.say(asset.symbol() + " from " + days + " (" + Display.zone(asset.offset()) + ")");
        terminal.say(figures(report.opening(), report.closing()));
        if (isAny(report.revoked())) {
            terminal.say("Issued is what is left after " + Display.amount(report.revoked()) + " were revoked.");
        }
        if (isAny(report.refunded())) {
            terminal.say("Redeemed is what is left after " + Display.amount(report.refunded()) + " were refunded.");
        }
        if (isAny(report.redeemed()) || isAny(report.refunded())) {
            showShops(report, session);
        }
        GivenByShops.showAll(report, session);
        if (!report.isClosed()) {
            terminal.say(PeriodOptions.NOT_OVER);
        }
        writeCsv(() -> session.rensa().assets().statementCsv(asset.symbol(), days.first(), days.last()), terminal);
        if (proof != null) {
            ReceiptCommands.save(receipt, proof, "proof", session);
        }
        terminal.result(report.json());
    }

    private static void showShops(AssetReport report, WalletSession session) {
        boolean hasRefunds = isAny(report.refunded());
        TextTable shops =
                hasRefunds ? new TextTable(1, 2, 3).row("SHOP", "REDEEMED", "REFUNDED", "OWED") : new TextTable(1);
        Map<String, Quantity> refunds = report.refundsByShop();
        report.shops()
                .forEach((address, owed) -> addShop(
                        shops, session.names().nameOf(address), owed, hasRefunds ? refunds.get(address) : null));
        boolean isCut = isAny(report.unlisted()) || isAny(report.unlistedRefunds());
        if (isCut) {
            addShop(shops, "other shops", report.unlisted(), hasRefunds ? report.unlistedRefunds() : null);
        }
        session.terminal().say(hasRefunds ? "Owed to the shops" : "Redeemed at");
        session.terminal().say(shops);
        if (isCut) {
            session.terminal().say("The list lacks some redemptions. Ask for the sum of one shop with --shop.");
        }
    }

    /** Takes no refunds if the period has none. */
    private static void addShop(TextTable table, String name, Quantity owed, @Nullable Quantity refunded) {
        if (refunded == null) {
            table.row(name, Display.number(owed.value()));
        } else {
            table.row(
                    name,
                    Display.number(owed.plus(refunded).value()),
                    Display.number(refunded.value()),
                    Display.number(owed.value()));
        }
    }

    private static boolean isAny(Quantity quantity) {
        return quantity.value().signum() != 0;
    }

    private static TextTable figures(Totals opening, Totals closing) {
        return new TextTable(1)
                .row(
                        "outstanding at the start",
                        Display.number(opening.outstanding().value()))
                .row(
                        "issued",
                        Display.signed(closing.issued().minus(opening.issued()).value()))
                .row(
                        "redeemed",
                        Display.signed(
                                opening.redeemed().minus(closing.redeemed()).value()))
                .row(
                        "expired",
                        Display.signed(
                                opening.expired().minus(closing.expired()).value()))
                .row(
                        "outstanding at the end",
                        Display.number(closing.outstanding().value()));
    }

    private String certify(Asset asset, PeriodOptions.Days days, Sending sending) {
        WalletSession session = sending.session();
        if (!days.last().isBefore(asset.today())) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "day-not-over",
                    "Only past days can be proven, and it is " + asset.today() + " for " + asset.symbol()
                            + ". Choose --month last or an earlier --to," + " or move the clock of a test network with "
                            + session.terminal().command("clock") + ".");
        }
        if (!sending.waits()) {
            throw CommandFailure.usage("A proof exists only when it is final. Leave --no-wait out.");
        }
        if (certifier == null && asset.issuerWalletId().isEmpty()) {
            throw CommandFailure.usage(
                    "The issuer's wallet is not yours. Name a wallet that asks for the proof with --by,"
                            + " or prove the sales of your shop with --shop.");
        }
        RensaWallet wallet =
                certifier == null ? session.issuer(asset) : session.names().wallet(certifier);
        PaymentOrder order = wallet.certify(asset.symbol(), days.first(), days.last())
                .account(certifier == null ? asset.issuerAccount() : 0);
        return ReceiptCommands.fetch(sending.send(order).id(), session);
    }

    private void ofWallet(RensaWallet wallet, @Nullable String symbol, PeriodOptions period, WalletSession session) {
        if (proof != null) {
            throw CommandFailure.usage("Only the statement of an asset has a proof. "
                    + session.terminal().command("receipt") + " proves a single payment.");
        }
        Terminal terminal = session.terminal();
        ZoneId place = zone == null ? ZoneId.systemDefault() : zone;
        PeriodOptions.Days days = period.days(session.today(place));
        Where what = (symbol == null || session.isCoin(symbol)
                        ? Where.coins()
                        : Where.asset(session.asset(symbol).symbol()))
                .days(days.first(), days.last(), place);
        WalletReport report = wallet.statement(what.pageSize(1_000));
        List<WalletReport.Row> rows =
                csv != null && !terminal.wantsJson() && report.rows().cursor().isPresent()
                        ? List.of()
                        : report.rows().all().limit(MAX_ROWS + 1L).toList();
        if (rows.size() > MAX_ROWS) {
            throw CommandFailure.usage("The statement has more than " + Display.count(MAX_ROWS, "row")
                    + ". Choose a shorter period, or only --csv.");
        }
        terminal.say(report.opening().asset() + " of " + NameBook.of(wallet) + " from " + days + " ("
                + Display.zone(place) + ")");
        terminal.say(table(report, rows, place, session.names()));
        if (!report.isSettled()) {
            terminal.say(PeriodOptions.NOT_OVER);
        }
        writeCsv(() -> wallet.statementCsv(what), terminal);
        terminal.result(report.json()
                .with("next", null)
                .with("rows", rows.stream().map(WalletReport.Row::json).toList()));
    }

    private static TextTable table(WalletReport report, List<WalletReport.Row> rows, ZoneId place, NameBook names) {
        TextTable table = new TextTable(2, 3)
                .row("TIME", "WHAT", "CHANGE", "BALANCE", "WITH", "MEMO")
                .row("", "opening", "", Display.number(report.opening().value()));
        rows.forEach(row -> table.row(
                Display.time(row.time(), place),
                row.json()
                        .findText("shownAs")
                        .orElseGet(
                                () -> OperationLabel.of(row.kind(), row.memo()).name()),
                Display.signed(row.change().value()),
                Display.number(row.balance().value()),
                row.counterparty().map(names::nameOf).orElse(""),
                OperationLabel.of(row.kind(), row.memo()).memo()));
        if (rows.isEmpty() && report.rows().cursor().isPresent()) {
            table.row("", "…");
        }
        return table.row("", "closing", "", Display.number(report.closing().value()));
    }

    private void writeCsv(Supplier<byte[]> content, Terminal terminal) {
        if (csv != null) {
            try (var _ = terminal.progress("Writing " + csv)) {
                UserFiles.write(csv, content.get());
            }
            terminal.say("The table is in " + csv + ".");
        }
    }
}
