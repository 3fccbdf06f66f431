package dev.rensa.cli.demo;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.TillDesk;
import dev.rensa.client.TillOrder;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.receipt.ProvenPayment;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.request.DefaultValidity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.Operation;
import dev.rensa.client.view.CustomerCard;
import dev.rensa.client.view.ShopRefund;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Points that are earned, spent with a card, refunded and expire, and a proof of the figures.
 *
 * <p>Only a past day can be proven, and a demo must not move a network's clock by hours. Each run therefore defines an
 * asset of its own, with an offset from UTC at which a day is about to end.
 */
final class CafeStory {

    /** The steps of the day must fit into this time. The lab then skips the rest. */
    private static final Duration DAY_WITH_LAB = Duration.ofMinutes(2);

    /** Without a lab, the story waits for the rest. */
    private static final Duration DAY_WITHOUT_LAB = Duration.ofSeconds(30);

    private final DemoStage stage;
    private final StoryPrinter printer;
    private final Rensa rensa;
    private final boolean hasLab;
    private final RensaWallet cafe;
    private final RensaWallet customer;
    private final TillDesk till;

    /** Filled by the first step, for the later ones. */
    private String symbol = "";

    private String card = "";
    private Instant midnight = Instant.EPOCH;
    private LocalDate day = LocalDate.EPOCH;

    CafeStory(DemoStage stage, boolean hasLab) {
        this.stage = stage;
        this.printer = stage.printer();
        this.rensa = stage.wallet();
        this.hasLab = hasLab;
        this.cafe = stage.a();
        this.customer = stage.b();
        this.till = rensa.till(cafe.id());
    }

    List<Step> steps() {
        return List.of(
                new Step("A opens a café with points of its own", this::define),
                new Step("B gets a card, 500 points, and a bonus of 200 for today only", this::issue),
                new Step("B pays 120 points with the card, and the till sends the sale twice", this::charge),
                new Step("The cashier makes a mistake, and undoes the sale", this::refund),
                new Step("B loses the card, and gets a new one", this::replaceCard),
                new Step("The day ends, and the rest of the bonus expires", this::endTheDay),
                new Step("The validators certify the day, and anybody can verify that offline", this::prove));
    }

    /** The symbol of this run's points, after the first step. */
    String symbol() {
        return symbol;
    }

    private void define() {
        int run = 1;
        while (rensa.assets().find("DEMO" + run).isPresent()) {
            run++;
        }
        symbol = "DEMO" + run;
        midnight = now().plus(hasLab ? DAY_WITH_LAB : DAY_WITHOUT_LAB)
                .truncatedTo(ChronoUnit.MINUTES)
                .plusSeconds(60);
        ZoneOffset offset = offsetWithMidnightAt(midnight);
        day = LocalDate.ofInstant(midnight, offset).minusDays(1);
        cafe.define(NewAsset.of(symbol, "Café points of the demo")
                        .offset(offset)
                        .validity(DefaultValidity.months(6))
                        .controllable())
                .sendAndWait();
        printer.say("%s is valid for six months. Its days end at midnight UTC%s, which is soon.", symbol, offset);
    }

    /** An offset from -12:00 up to +12:00. The time is a whole minute. */
    static ZoneOffset offsetWithMidnightAt(Instant time) {
        long day = Duration.ofDays(1).toSeconds();
        return ZoneOffset.ofTotalSeconds((int) (Math.floorMod(day / 2 - time.getEpochSecond(), day) - day / 2));
    }

    private void issue() {
        card = rensa.cards().create(customer.id()).code().orElseThrow();
        cafe.perform(
                        Operation.issue(points(500), customer.address()).memo("welcome"),
                        Operation.issue(points(200), customer.address(), day).memo("opening bonus"))
                .sendAndWait();
        expect(700);
    }

    private void charge() {
        TillOrder sale = till.sale(symbol + "-1", card).spend(points(120));
        sale.sendAndWait();
        StoryPrinter.check(sale.sendAndWait().isRepeated(), "The second request counts as a new sale");
        printer.say("The wallet knows the order number, and charges it once.");
        expect(580);
    }

    private void refund() {
        if (!rensa.status().hasRefunds()) {
            printer.say("The rules of this network have no refunds yet. ./rensa validators arm upgrades them.");
            return;
        }
        String order = symbol + "-2";
        till.sale(order, card).spend(points(300)).earn(points(15)).sendAndWait();
        expect(295);
        ShopRefund refund = till.refund(order).sendAndWait();
        printer.say("%s return with their expiry dates, and %s are taken back.", refund.refunded(), refund.takenBack());
        expect(580);
    }

    private void replaceCard() {
        CustomerCard fresh = rensa.cards().replaceLost(customer.id());
        Quantity kept = till.balance(fresh.code().orElseThrow(), symbol).quantity();
        StoryPrinter.check(kept.equals(points(580)), "The new card has %s", kept);
        URI wallet = rensa.connection().url();
        printer.say(
                "The new card has %s. B's phone shows it: %s",
                kept, fresh.publicLink().or(() -> fresh.link(wallet)).orElseThrow());
        printer.say("Charge it yourself at %s/till. docs/shop/tills.md says how to get a till's key.", wallet);
        try {
            till.sale(symbol + "-3", card).spend(points(1)).sendAndWait();
        } catch (RefusalException e) {
            StoryPrinter.check(
                    e.reason() == RefusalReason.CARD_REVOKED, "The lost card is not revoked: %s", e.detail());
            printer.say("Whoever finds the lost card is refused: %s", e.code());
            return;
        }
        throw new StoryBrokenException("The lost card still pays");
    }

    private void endTheDay() {
        long seconds = Math.max(0, Duration.between(now(), midnight).toSeconds());
        if (hasLab) {
            stage.first().moveClock(midnight);
            printer.say("The lab moves the ledger's clock forward by the %d s that are left.", seconds);
        } else {
            printer.say("This network has no lab, so the demo waits %d s for midnight.", seconds);
        }
        printer.await(
                DemoStage.STEP_LIMIT.plusSeconds(seconds),
                () -> rensa.assets().get(symbol).today().isAfter(day),
                () -> "The day has not ended");
        expect(500);
    }

    private void prove() {
        String proof = rensa.payments()
                .receipt(cafe.certify(symbol, day, day).sendAndWait().id());
        ProvenPayment.Period proven =
                ReceiptVerifier.of(rensa.genesis()).verify(proof).statements().getFirst();
        List<Quantity> figures = List.of(
                proven.issued(),
                proven.redeemed(),
                proven.expired(),
                proven.closing().outstanding());
        StoryPrinter.check(
                figures.equals(List.of(points(700), points(120), points(80), points(500))),
                "The proof has other figures: %s",
                figures);
        printer.say(
                "Verified with the genesis alone: on %s, %s issued, %s redeemed, %s expired, %s outstanding.",
                day,
                proven.issued(),
                proven.redeemed().value(),
                proven.expired().value(),
                proven.closing().outstanding().value());
        printer.say(
                "Your own proof: ./rensa statement %s --to %s --proof proof.json && ./rensa verify proof.json",
                symbol, day);
        if (hasLab) {
            printer.say(
                    "Watch the other 500 expire: ./rensa clock +7months && ./rensa statement %s --from %s",
                    symbol, day);
        }
    }

    private void expect(long amount) {
        printer.await(
                DemoStage.STEP_LIMIT,
                () -> customer.balance(symbol).equals(points(amount)),
                () -> "B has " + customer.balance(symbol) + ", not " + amount);
        String lots = customer.holdings(symbol).stream()
                .flatMap(held -> held.lots().stream())
                .map(lot -> lot.quantity().value()
                        + lot.lastDay().map(last -> " until " + last).orElse(""))
                .collect(Collectors.joining(", "));
        printer.say("B has %s%s", points(amount), lots.isEmpty() ? "" : ": " + lots);
    }

    private Instant now() {
        return Instant.ofEpochMilli(
                Objects.requireNonNull(stage.first().status().ledger()).timeMillis());
    }

    private Quantity points(long amount) {
        return Quantity.of(amount, symbol);
    }
}
