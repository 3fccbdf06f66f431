package dev.rensa.cli.command;

import dev.rensa.cli.session.ArgumentTypes;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.NewHold;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The terms of a new hold, for a wallet and for a joint account. */
final class HoldOptions {

    /** Turns an amount and a symbol into a quantity of an asset; empty if the symbol is the coin's. */
    interface Symbols extends BiFunction<BigDecimal, String, Optional<Quantity>> {}

    @Parameters(index = "0", paramLabel = "AMOUNT", description = "what to reserve, such as 1.5")
    BigDecimal amount = BigDecimal.ZERO;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ASSET", description = "its symbol (default: the coin)")
    @Nullable
    String symbol;

    @Option(names = "--for", paramLabel = "TIME", description = "how long it lasts, such as 15minutes or 2days")
    @Nullable
    Duration lasting;

    @Option(names = "--until", paramLabel = "TIME", description = "or its deadline, such as 2027-03-31T18:00+09:00")
    @Nullable
    Instant deadline;

    @Option(
            names = "--last-day",
            paramLabel = "DAY",
            description = "the expiry date of the lot, or never (default: the first that outlasts the deadline)")
    @Nullable
    String lastDay;

    NewHold hold(String payee, Symbols symbols) {
        Optional<Quantity> asset = symbol == null ? Optional.empty() : symbols.apply(amount, symbol);
        NewHold hold = asset.map(it -> NewHold.of(it, payee)).orElseGet(() -> NewHold.of(Coins.of(amount), payee));
        if (lastDay != null) {
            if (asset.isEmpty()) {
                throw CommandFailure.usage("Coins do not expire, so they take no --last-day.");
            }
            hold = lastDay.equals("never") ? hold.lotForever() : hold.lot(ArgumentTypes.day(lastDay));
        }
        if (lasting != null && deadline == null) {
            return hold.lasting(lasting);
        }
        if (deadline != null && lasting == null) {
            return hold.until(deadline);
        }
        throw CommandFailure.usage("A hold needs one deadline. Give either --for, such as --for 2days, or --until.");
    }

    /** What the payee of an offer must pay. */
    static final class Price {

        @Option(
                names = "--price",
                required = true,
                arity = "1..2",
                hideParamSyntax = true,
                paramLabel = "AMOUNT [ASSET]",
                description = "what you want for it, such as 2 or 500 POINT")
        List<String> words = new ArrayList<>();

        @Option(
                names = "--price-last-day",
                paramLabel = "DAY",
                description = "the exact expiry date of the asset that you want, or never")
        @Nullable
        String lastDay;

        NewHold addTo(NewHold hold, Symbols symbols) {
            if (words.size() > 2) {
                throw CommandFailure.usage("An offer has one --price.");
            }
            BigDecimal amount = ArgumentTypes.amount(words.getFirst());
            Optional<Quantity> asset = words.size() == 1 ? Optional.empty() : symbols.apply(amount, words.getLast());
            if (asset.isEmpty()) {
                if (lastDay != null) {
                    throw CommandFailure.usage("Coins do not expire, so they take no --price-last-day.");
                }
                return hold.price(Coins.of(amount));
            }
            return switch (lastDay) {
                case null ->
                    throw CommandFailure.usage(
                            "Name the expiry date of the " + asset.get().asset()
                                    + " that you want, such as --price-last-day 2027-03-31 or --price-last-day never.");
                case "never" -> hold.priceForever(asset.get());
                default -> hold.price(asset.get(), ArgumentTypes.day(lastDay));
            };
        }
    }
}
