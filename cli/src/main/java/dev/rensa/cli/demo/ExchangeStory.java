package dev.rensa.cli.demo;

import static dev.rensa.cli.demo.StoryPrinter.check;

import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.request.NewHold;
import dev.rensa.client.view.Payment;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** B sells some of the café's points back for coins, and neither side pays first. */
final class ExchangeStory {

    private static final long POINTS = 100;
    private static final Coins PRICE = Coins.of("0.1");

    private final StoryPrinter printer;
    private final RensaWallet buyer;
    private final RensaWallet seller;
    private final Supplier<String> symbol;

    /** Filled by the first step, for the second. */
    private String hold = "";

    /** Takes the symbol of points that B has by then. */
    ExchangeStory(DemoStage stage, Supplier<String> symbol) {
        this.printer = stage.printer();
        this.buyer = stage.a();
        this.seller = stage.b();
        this.symbol = symbol;
    }

    List<Step> steps() {
        return List.of(
                new Step("B offers points to A for coins, and cannot take them back", this::offer),
                new Step("A accepts: one transaction pays both sides", this::accept));
    }

    private void offer() {
        NewHold offer = NewHold.of(points(), buyer.address()).price(PRICE).lasting(Duration.ofHours(1));
        hold = seller.holds().place(offer).sendAndWait().hold().orElseThrow().id();
        printer.say("%s are on hold for an hour. Their price is %s coins.", points(), PRICE);
        try {
            seller.holds().release(hold).sendAndWait();
        } catch (RefusalException e) {
            check(e.reason() == RefusalReason.HOLD_NOT_LATE, "The release has another obstacle: %s", e.detail());
            printer.say("B's own release is refused: %s", e.code());
            return;
        }
        throw new StoryBrokenException("B has withdrawn the offer");
    }

    private void accept() {
        Coins expectedCoins = seller.coins().plus(PRICE);
        Quantity expectedPoints = buyer.balance(symbol.get()).plus(points());
        Payment exchange = buyer.holds().accept(hold).sendAndWait();
        printer.await(
                DemoStage.STEP_LIMIT,
                () -> seller.coins().equals(expectedCoins)
                        && buyer.balance(symbol.get()).equals(expectedPoints),
                () -> "A has " + buyer.balance(symbol.get()) + ", and B has " + seller.coins() + " coins");
        printer.say(
                "In block %d, A got %s, and B got %s coins.", exchange.height().orElseThrow(), points(), PRICE);
    }

    private Quantity points() {
        return Quantity.of(POINTS, symbol.get());
    }
}
