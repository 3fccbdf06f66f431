package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.TillDesk;
import dev.rensa.client.TillOrder;
import dev.rensa.client.TillRefundOrder;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.error.SaleFailedException;
import dev.rensa.client.error.SaleNotFinalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.view.ShopDay;
import dev.rensa.client.view.ShopRefund;
import dev.rensa.client.view.ShopSale;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a till does. A till's key can read neither the wallet's status nor assets or names, so these ask for none. */
public final class TillCommands {

    static final String CARD = "the code of the presented card";

    private static final String ASSET = "its symbol";
    private static final String REPEAT = " Repeat the command unchanged, and it happens only once.";

    private TillCommands() {}

    @Command(
            name = "charge",
            description = {"Take points from a presented card.", "Each order number is charged only once."},
            footer = "charge 120 POINT --card \"$CARD\" --order 20270331-till1-4712 --earn 5")
    static void charge(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 120") BigDecimal amount,
            @Parameters(index = "1", paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--card", required = true, paramLabel = "CODE", description = CARD) String card,
            @Option(names = "--earn", paramLabel = "AMOUNT", description = "points that the customer gets for the sale")
                    @Nullable
                    BigDecimal earned,
            @Mixin OrderOptions order,
            @Mixin WalletSession session) {
        TillOrder sale = order.till(session).sale(order.number, card).spend(quantity(amount, symbol));
        sell(earned == null ? sale : sale.earn(quantity(earned, symbol)), order, session);
    }

    @Command(
            name = "earn",
            description = "Give points to a presented card, for a sale that is paid in another way.",
            footer = "earn 5 POINT --card \"$CARD\" --order 20270331-till1-4713")
    static void earn(
            @Parameters(index = "0", paramLabel = "AMOUNT", description = "such as 5") BigDecimal amount,
            @Parameters(index = "1", paramLabel = "ASSET", description = ASSET) String symbol,
            @Option(names = "--card", required = true, paramLabel = "CODE", description = CARD) String card,
            @Mixin OrderOptions order,
            @Mixin WalletSession session) {
        TillOrder sale = order.till(session).sale(order.number, card).earn(quantity(amount, symbol));
        sell(sale, order, session);
    }

    @Command(
            name = "refund",
            description = {
                "Undo a sale of a till, or a part of it.",
                "The spent points return with their expiry dates, and the earned ones are taken back."
            },
            footer = {
                "refund --order 20270331-till1-4712",
                "refund 30 POINT --order 20270331-till1-4712 --idempotency-key r17"
            })
    static void refund(
            @Parameters(index = "0", arity = "0..1", paramLabel = "AMOUNT", description = "default: all that is left")
                    @Nullable
                    BigDecimal amount,
            @Parameters(index = "1", arity = "0..1", paramLabel = "ASSET", description = ASSET) @Nullable String symbol,
            @Option(
                            names = "--idempotency-key",
                            paramLabel = "KEY",
                            description = "for a part: tells a repetition from a second part of the same size")
                    @Nullable
                    String key,
            @Mixin OrderOptions order,
            @Mixin WalletSession session) {
        TillRefundOrder whole = order.till(session).refund(order.number);
        if (amount != null && symbol != null && key != null) {
            undo(whole.part(quantity(amount, symbol), key), order, session);
        } else if (amount == null && key == null) {
            undo(whole, order, session);
        } else {
            throw CommandFailure.usage("A part of a sale needs an amount, its asset and --idempotency-key."
                    + " A whole sale needs none of them.");
        }
    }

    @Command(
            name = "sales",
            description = "List a day's sales of a till, with the totals for closing it.",
            footer = {"sales", "sales POINT --shop bakery --day 2027-03-31"})
    static void sales(
            @Parameters(arity = "0..1", paramLabel = "ASSET", description = "default: the till's only one") @Nullable
                    String symbol,
            @Option(names = "--day", paramLabel = "DAY", description = "one of the asset's days (default: today)")
                    @Nullable
                    LocalDate date,
            @Option(
                            names = "--day-begins",
                            paramLabel = "HOUR",
                            defaultValue = "0",
                            description = "0 to 23, for a till that is open past midnight (default: 0)")
                    int begins,
            @Mixin ShopOption shop,
            @Mixin Listing listing,
            @Mixin WalletSession session) {
        if (begins < 0 || begins > 23) {
            throw CommandFailure.usage("--day-begins takes an hour from 0 to 23.");
        }
        ShopDay day = shop.till(session).day(symbol == null ? null : symbol.toUpperCase(Locale.ROOT), date, begins);
        List<ShopSale> sales = listing.take(day.sales().all());
        TextTable table = new TextTable(2, 3, 4).row("TIME", "ORDER", "SPENT", "EARNED", "REFUNDED", "STATE");
        for (ShopSale sale : sales) {
            table.row(
                    Display.time(sale.createdAt(), ZoneId.systemDefault()),
                    sale.order(),
                    Display.number(sale.spent().value()),
                    Display.number(sale.earned().value()),
                    Display.number(sale.refunded().value()),
                    stateOf(sale));
        }
        Terminal terminal = session.terminal();
        Stream<Quantity> figures = Stream.of(
                day.spent(), day.refunded(), day.earned(), day.takenBack(), day.kept(), day.owed(), day.promised());
        if (figures.anyMatch(figure -> figure.value().signum() != 0)) {
            listing.sayIfEmpty("This day has no new sales. Its totals concern sales of other days.");
        }
        listing.show(
                day.json().with("next", null),
                "sales",
                sales.stream().map(ShopSale::json).toList(),
                table,
                terminal);
        terminal.say(day.net().asset() + " on " + day.day() + (begins == 0 ? "" : ", 24 hours from " + begins + ":00"));
        terminal.say(totals(day));
    }

    private static String stateOf(ShopSale sale) {
        if (sale.isCancelled()) {
            return "cancelled";
        }
        if (sale.isUndone()) {
            return "undone";
        }
        return sale.json().text("state") + (sale.isFinal() && !sale.isEarned() ? ", not earned" : "");
    }

    private static TextTable totals(ShopDay day) {
        TextTable table = new TextTable(1)
                .row("spent", Display.number(day.spent().value()))
                .row("refunded", Display.number(day.refunded().value()))
                .row("spent after refunds", Display.number(day.net().value()))
                .row("earned", Display.number(day.earned().value()))
                .row("taken back", Display.number(day.takenBack().value()));
        addUnlessZero(table, "not taken back", day.kept());
        addUnlessZero(table, "owed by cards, all days", day.owed());
        addUnlessZero(table, "promised, all days", day.promised());
        return table;
    }

    private static void addUnlessZero(TextTable table, String name, Quantity figure) {
        if (figure.value().signum() != 0) {
            table.row(name, Display.number(figure.value()));
        }
    }

    private static void sell(TillOrder request, OrderOptions order, WalletSession session) {
        Terminal terminal = session.terminal();
        ShopSale sale = order.send(request::sendAndWait, " A new attempt needs a new --order.", session);
        List<String> parts = new ArrayList<>();
        describe(parts, "spends", sale.spent());
        if (sale.isEarned()) {
            describe(parts, "earns", sale.earned());
        }
        String what = "order " + sale.order() + " " + String.join(" and ", parts);
        headline(what, sale.isRepeated() ? sale.createdAt() : null, "charged", terminal);
        if (!sale.refunds().isEmpty()) {
            terminal.say("  " + Display.amount(sale.refunded()) + " of it have been refunded since.");
        }
        if (!sale.isEarned()) {
            throw notEarned(sale).with("sale", sale.json());
        }
        terminal.result(sale.json());
    }

    private static CommandFailure notEarned(ShopSale sale) {
        String what = "The sale is paid, but its " + Display.amount(sale.earned());
        String code = sale.json().findText("earnReasonCode").orElse("failed");
        return sale.isEarning()
                ? new CommandFailure(ExitStatus.OPEN, "not-final", what + " are not given yet. They follow later.")
                : new CommandFailure(
                        ExitStatus.PARTIAL, code, what + " could not be given (" + code + "). Do not charge it again.");
    }

    private static void undo(TillRefundOrder request, OrderOptions order, WalletSession session) {
        Terminal terminal = session.terminal();
        ShopRefund refund =
                order.send(request::sendAndWait, " Repeat it, for a part with a new --idempotency-key.", session);
        List<String> parts = new ArrayList<>();
        describe(parts, "returns", refund.refunded());
        describe(parts, "takes back", refund.takenBack());
        String effect = parts.isEmpty() ? "moves no points" : String.join(" and ", parts);
        terminal.result(refund.json());
        String what = "the refund of order " + order.number + " " + effect;
        headline(what, refund.isRepeated() ? refund.createdAt() : null, "refunded", terminal);
        remark(refund.kept(), "that the sale earned could not be taken back.", terminal);
        remark(refund.owed(), "stay owed. The card's next points pay them back.", terminal);
        remark(refund.settled(), "have paid what the card owed for other sales.", terminal);
        remark(refund.expired(), "have expired since the sale, so the card does not get them.", terminal);
    }

    private static void remark(Quantity quantity, String text, Terminal terminal) {
        if (quantity.value().signum() > 0) {
            terminal.say("  " + Display.amount(quantity) + " " + text);
        }
    }

    /** A repetition begins differently, so that a cashier does not take it for a new sale. */
    private static void headline(String what, @Nullable Instant repeats, String done, Terminal terminal) {
        if (repeats == null) {
            terminal.say("Final: " + what + ".");
        } else {
            ZoneId zone = ZoneId.systemDefault();
            terminal.say("Repeated: this was first sent on " + Display.time(repeats, zone) + " (" + Display.zone(zone)
                    + "). Nothing was " + done + " again.");
            terminal.say("  That request is final: " + what + ".");
        }
    }

    private static void describe(List<String> parts, String verb, Quantity quantity) {
        if (quantity.value().signum() > 0) {
            parts.add(verb + " " + Display.amount(quantity));
        }
    }

    private static Quantity quantity(BigDecimal amount, String symbol) {
        return new Quantity(amount, symbol.toUpperCase(Locale.ROOT));
    }

    /** Whose sales a command means. */
    static final class ShopOption {

        @Option(names = "--shop", paramLabel = "WALLET", description = "needed unless the key is a till's")
        @Nullable
        String name;

        TillDesk till(WalletSession session) {
            if (name == null) {
                return session.rensa().till();
            }
            return session.rensa().till(session.names().wallet(name).id());
        }
    }

    /** The options of a sale and of a refund, and the wait for their end. */
    static final class OrderOptions {

        @Option(
                names = "--order",
                required = true,
                paramLabel = "NUMBER",
                description = "the shop's own number of the sale; everybody in the network can read it")
        String number = "";

        @Option(
                names = "--timeout",
                paramLabel = "SECONDS",
                description = "how long to wait for finality (default: 180)")
        int timeoutSeconds = 180;

        @Mixin
        ShopOption shop = new ShopOption();

        TillDesk till(WalletSession session) {
            session.preparesRepetition(true);
            TillDesk till = shop.till(session);
            session.preparesRepetition(false);
            return till;
        }

        <T> T send(Function<Duration, T> sendAndWait, String afterFailure, WalletSession session) {
            try (var _ = session.terminal().progress("Waiting for finality")) {
                return sendAndWait.apply(Duration.ofSeconds(timeoutSeconds));
            } catch (RefusalException e) {
                if (e.reason() == RefusalReason.ORDER_PAID) {
                    throw new CommandFailure(
                            ExitStatus.OPEN,
                            e.code(),
                            "The ledger already has order " + number + ". Do not charge this purchase again.");
                }
                if (e.reason() != RefusalReason.ORDER_OF_EARLIER_DAY) {
                    throw e;
                }
                // Only the caller knows whether it repeats that purchase, so the status must not say "unpaid".
                throw new CommandFailure(
                        ExitStatus.OPEN,
                        e.code(),
                        "Order " + number + " is a sale of an earlier day. If you are repeating that purchase, it is"
                                + " done. A new purchase is not paid, and needs a new --order.");
            } catch (UnknownOutcomeException e) {
                if (e.refusal().isPresent()) {
                    throw e;
                }
                throw new CommandFailure(
                        ExitStatus.OPEN,
                        "unknown-outcome",
                        "The wallet's answer was lost, and it may still be carried out." + REPEAT);
            } catch (SaleNotFinalException e) {
                throw new CommandFailure(ExitStatus.OPEN, "not-final", sentence(e) + whileOpen(e.sale()))
                        .with("sale", e.sale().json());
            } catch (SaleFailedException e) {
                throw new CommandFailure(ExitStatus.REFUSED, e.code(), sentence(e) + afterFailure);
            }
        }

        private String whileOpen(ShopSale sale) {
            if (sale.isCancelled()) {
                return " You can take another payment.";
            }
            return REPEAT + (sale.isFinal() ? "" : " To end the sale instead, use `refund --order " + number + "`.");
        }

        private static String sentence(RuntimeException failure) {
            return Display.sentence(String.valueOf(failure.getMessage()));
        }
    }
}
