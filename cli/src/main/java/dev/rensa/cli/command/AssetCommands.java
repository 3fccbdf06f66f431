package dev.rensa.cli.command;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.DefaultValidity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.Operation;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Payment;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Defines and describes assets. */
@Command(name = "asset", description = "Create and manage assets, such as points.")
public final class AssetCommands {

    private AssetCommands() {}

    @Command(
            name = "create",
            description = {
                "Define an asset, for a fee of one coin.",
                "Only its validity, its issuer and its guardian can be changed later."
            },
            footer = {
                "asset create POINT --issuer cafe --valid-months 6 --month-end --controllable",
                "asset create GIFT --issuer cafe --name \"Gift card\" --utc-offset +09:00 --not-transferable"
            })
    static void create(
            @Parameters(paramLabel = "SYMBOL", description = "up to 12 capitals and digits") String symbol,
            @Option(names = "--issuer", required = true, paramLabel = "WALLET", description = "who issues it")
                    String issuer,
            @Mixin ValidityOptions validity,
            @Mixin DefinitionOptions definition,
            @Mixin Sending sending) {
        WalletSession session = sending.session();
        if (!symbol.matches("[A-Z][A-Z0-9]{0,11}")) {
            throw CommandFailure.usage(
                    "'" + symbol + "' cannot be a symbol. Use up to 12 capitals and digits, such as POINT.");
        }
        session.requireAssets();
        NewAsset asset = definition.asset(symbol).validity(validity.chosen().orElse(DefaultValidity.FOREVER));
        sending.perform(
                session.names().wallet(issuer).define(asset),
                issuer + " creates " + symbol + ", whose days end at midnight " + Display.zone(definition.offset));
    }

    @Command(name = "list", description = "List the assets of the network.", footer = "asset list")
    static void list(@Mixin Listing listing, @Mixin WalletSession session) {
        session.requireAssets();
        List<Asset> assets = listing.take(session.rensa().assets().list().all());
        TextTable table = new TextTable(2).row("SYMBOL", "NAME", "OUTSTANDING", "ISSUER");
        assets.forEach(asset -> table.row(
                asset.symbol(),
                asset.name(),
                Display.number(asset.totals().outstanding().value()),
                session.names().nameOf(asset.issuer())));
        listing.show("assets", assets.stream().map(Asset::json).toList(), table, session.terminal());
    }

    @Command(
            name = "show",
            description = "Show the definition and the totals of an asset.",
            footer = "asset show POINT")
    static void show(
            @Parameters(paramLabel = "ASSET", description = "its symbol") String symbol, @Mixin WalletSession session) {
        Asset asset = session.asset(symbol);
        session.terminal().result(asset.json());
        session.terminal().say(asset.symbol());
        session.terminal()
                .say(new TextTable()
                        .row("name", asset.name())
                        .row("id", asset.id())
                        .row("issuer", session.names().nameOf(asset.issuer()))
                        .row(
                                "guardian",
                                asset.guardian().map(session.names()::nameOf).orElse("none"))
                        .row("decimals", asset.decimals())
                        .row("today", asset.today() + " in " + Display.zone(asset.offset()))
                        .row(
                                "validity",
                                asset.json()
                                        .findObject("validity")
                                        .map(AssetCommands::describe)
                                        .orElse("no end"))
                        .row("cap", asset.cap().map(Display::amount).orElse("none"))
                        .row("transferable", asset.isTransferable() ? "yes" : "no")
                        .row("members only", asset.isMembersOnly() ? "yes" : "no")
                        .row("controllable", asset.isControllable() ? "yes" : "no")
                        .row("issued", Display.amount(asset.totals().issued()))
                        .row("redeemed", Display.amount(asset.totals().redeemed()))
                        .row("expired", Display.amount(asset.totals().expired()))
                        .row("outstanding", Display.amount(asset.totals().outstanding())));
    }

    @Command(
            name = "validity",
            description = "Change how long later issues are valid by default.",
            footer = {"asset validity POINT --valid-months 12 --month-end", "asset validity POINT --forever"})
    static void validity(
            @Parameters(paramLabel = "ASSET", description = "its symbol") String symbol,
            @Mixin ValidityOptions options,
            @Option(names = "--forever", description = "later issues never expire") boolean forever,
            @Mixin WalletSession session) {
        if (forever == options.chosen().isPresent()) {
            throw CommandFailure.usage("Give one of --valid-months, --valid-days and --forever.");
        }
        DefaultValidity validity = options.chosen().orElse(DefaultValidity.FOREVER);
        Asset asset = session.asset(symbol);
        session.rensa().assets().setValidity(asset.symbol(), validity);
        session.terminal().result(validity.json());
        session.terminal()
                .say("The validity of later issues of " + asset.symbol() + ": " + describe(validity.json()) + ".");
    }

    @Command(
            name = "hand-over",
            description = {
                "Name a new issuer.",
                "The present one loses all rights. It asks first, unless you add --yes."
            },
            footer = "asset hand-over POINT --to head-office")
    static void handOver(
            @Parameters(paramLabel = "ASSET", description = "its symbol") String symbol,
            @Option(names = "--to", required = true, paramLabel = "NAME", description = PayCommands.PARTY) String to,
            @Mixin Sending sending) {
        Asset asset = sending.session().asset(symbol);
        String address = sending.session().names().address(to);
        if (address.equals(asset.issuer())) {
            // A repeated command would come from the new issuer, for whom its idempotency key is new.
            sending.session().terminal().result(asset.json());
            sending.session().terminal().say(to + " is the issuer of " + asset.symbol() + " already.");
            return;
        }
        sending.session()
                .terminal()
                .confirm("Make " + address + " the issuer of " + asset.symbol() + "? Only that account"
                        + (asset.guardian().isPresent() ? " or the guardian" : "") + " can give it back.");
        IssuerCommands.perform(
                asset,
                Operation.handOver(asset.symbol(), address),
                "",
                sending,
                "hands " + asset.symbol() + " over to " + to);
    }

    @Command(
            name = "appoint",
            description = {
                "Name the guardian, who can recover the asset if the issuer's key is stolen.",
                "The issuer cannot undo this. `guardian create` makes an address whose recovery words no service has."
            },
            footer = "asset appoint POINT --guardian ADDRESS")
    static void appoint(
            @Parameters(paramLabel = "ASSET", description = "its symbol") String symbol,
            @Option(names = "--guardian", required = true, paramLabel = "ADDRESS", description = PayCommands.PARTY)
                    String guardian,
            @Mixin Sending sending) {
        WalletSession session = sending.session();
        Asset asset = session.asset(symbol);
        String address = session.names().address(guardian);
        if (asset.guardian().filter(address::equalsIgnoreCase).isPresent()) {
            session.terminal().result(asset.json());
            session.terminal().say(guardian + " is the guardian of " + asset.symbol() + " already.");
            return;
        }
        IssuerCommands.perform(
                asset,
                Operation.appoint(asset.symbol(), address),
                "",
                sending,
                "appoints " + guardian + " as the guardian of " + asset.symbol());
    }

    @Command(
            name = "refund",
            description = {
                "Undo a redemption, wholly or in part.",
                "The payer gets the points back with their expiry dates, and the shop is no longer owed them."
            },
            footer = {"asset refund POINT --sale ID", "asset refund POINT --sale ID --amount 30"})
    static void refund(
            @Parameters(paramLabel = "ASSET", description = "its symbol") String symbol,
            @Option(
                            names = "--sale",
                            required = true,
                            paramLabel = "ID",
                            description = "the id of the redemption's payment, or of its transaction")
                    String sale,
            @Option(names = "--amount", paramLabel = "AMOUNT", description = "only this part") @Nullable
                    BigDecimal amount,
            @Option(names = "--to", paramLabel = "NAME", description = "who gets them (default: the payer)") @Nullable
                    String to,
            @Option(names = "--memo", defaultValue = "", paramLabel = "TEXT", description = PayCommands.MEMO)
                    String memo,
            @Mixin Sending sending) {
        WalletSession session = sending.session();
        Asset asset = session.asset(symbol);
        String transaction = transactionOf(sale, session);
        Operation refund = amount == null
                ? Operation.refund(asset.symbol(), transaction)
                : Operation.refund(WalletSession.quantity(amount, asset), transaction);
        RensaWallet issuer = sending.issuer(asset);
        Payment payment = sending.send(issuer.perform(
                        to == null ? refund : refund.recipient(session.names().address(to)))
                .memo(memo)
                .account(asset.issuerAccount()));
        OperationDetails done = payment.operations().getFirst();
        session.terminal().result(payment.json());
        sending.tell(
                payment,
                NameBook.of(issuer) + " refunds "
                        + done.quantity().map(Display::amount).orElseThrow() + " to "
                        + done.recipient().map(session.names()::nameOf).orElseThrow());
    }

    private static String transactionOf(String sale, WalletSession session) {
        if (sale.matches("[0-9a-fA-F]{64}")) {
            return sale.toLowerCase(Locale.ROOT);
        }
        Payment payment = session.rensa().payments().get(sale);
        return payment.transactionId()
                .filter(_ -> payment.isFinal())
                .orElseThrow(() -> new CommandFailure(
                        ExitStatus.REFUSED,
                        "not-a-sale",
                        "Payment " + sale + " is " + payment.state().code()
                                + ". Only a final redemption can be refunded."));
    }

    private static String describe(JsonObject validity) {
        long months = validity.findNumber("months").orElse(0);
        long days = validity.findNumber("days").orElse(0);
        if (months > 0) {
            return Display.count(months, "month")
                    + (validity.flag("monthEnd") ? ", rounded down to a month's end" : "");
        }
        return days > 0 ? Display.count(days, "day") : "no end";
    }

    /** How long issued amounts are valid. */
    static final class ValidityOptions {

        @Option(names = "--valid-months", paramLabel = "N", description = "issued amounts expire after so many months")
        @Nullable
        Integer months;

        @Option(names = "--month-end", description = "round that down to the end of a month")
        boolean monthEnd;

        @Option(names = "--valid-days", paramLabel = "N", description = "issued amounts expire after so many days")
        @Nullable
        Integer days;

        Optional<DefaultValidity> chosen() {
            if (months == null ? monthEnd : days != null) {
                throw CommandFailure.usage("Give either --valid-days, or --valid-months with or without --month-end.");
            }
            return months == null
                    ? Optional.ofNullable(days).map(DefaultValidity::days)
                    : Optional.of(monthEnd ? DefaultValidity.monthsToMonthEnd(months) : DefaultValidity.months(months));
        }
    }

    /** What never changes. */
    static final class DefinitionOptions {

        @Option(names = "--name", paramLabel = "TEXT", description = "its name for people (default: the symbol)")
        @Nullable
        String name;

        @Option(names = "--decimals", paramLabel = "N", description = "0 to 8 (default: 0)")
        int decimals;

        @Option(names = "--cap", paramLabel = "AMOUNT", description = "the limit of the outstanding amount")
        @Nullable
        BigDecimal cap;

        @Option(
                names = "--utc-offset",
                paramLabel = "OFFSET",
                description = "where its days end, such as +09:00 (default: this machine's standard time)")
        ZoneOffset offset = ZoneId.systemDefault().getRules().getStandardOffset(Instant.now());

        @Option(names = "--not-transferable", description = "holders may spend it, but not pass it on")
        boolean notTransferable;

        @Option(names = "--members-only", description = "only admitted accounts may hold it")
        boolean membersOnly;

        @Option(names = "--controllable", description = "the issuer may freeze, reclaim and revoke")
        boolean controllable;

        NewAsset asset(String symbol) {
            NewAsset asset = NewAsset.of(symbol, name == null ? symbol : name)
                    .decimals(decimals)
                    .offset(offset);
            asset = cap == null ? asset : asset.cap(cap.toPlainString());
            asset = notTransferable ? asset.notTransferable() : asset;
            asset = membersOnly ? asset.membersOnly() : asset;
            return controllable ? asset.controllable() : asset;
        }
    }
}
