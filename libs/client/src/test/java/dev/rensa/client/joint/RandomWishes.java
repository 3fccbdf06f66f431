package dev.rensa.client.joint;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.NewHold;
import dev.rensa.client.request.Operation;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.OperationKind;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Draws what an account wants to do, in the words of the library and in those of the protocol. Much of it is wrong. */
final class RandomWishes {

    /** @param operations throws {@link MalformedException} if the protocol cannot even express the wish */
    record Wish(String text, Function<ProposalOrder, Proposal> proposal, Supplier<List<AssetOperation>> operations) {}

    private record Part(Operation request, Supplier<List<AssetOperation>> operations) {}

    private static final List<String> SYMBOLS = List.of("A", "B", "C");

    private final Random random;
    private final RealLedger ledger;
    private final List<PublicKey> accounts;

    /** Every last day so far, so that lots can be found. */
    private final SortedSet<Day> days = new TreeSet<>(Set.of(Day.NEVER));

    /** The ledger after the earlier parts of a wish. */
    private StateOverlay state;

    private PublicKey sender = PublicKey.ZERO;

    RandomWishes(Random random, RealLedger ledger, List<PublicKey> accounts) {
        this.random = random;
        this.ledger = ledger;
        this.accounts = accounts;
        this.state = new StateOverlay(ledger);
    }

    Wish next(PublicKey account) {
        sender = account;
        state = new StateOverlay(ledger);
        return switch (random.nextInt(8)) {
            case 0 -> place();
            case 1 -> ledger.openHolds().isEmpty() ? place() : end(any(ledger.openHolds()));
            default -> perform();
        };
    }

    private Wish perform() {
        List<Operation> requests = new ArrayList<>();
        List<Supplier<List<AssetOperation>>> results = new ArrayList<>();
        int count = any(List.of(1, 1, 2, 4, 6));
        // Most wrong parts are drawn again, or few wishes with several parts would get far.
        while (requests.size() < count) {
            StateOverlay before = state;
            state = new StateOverlay(before);
            Part part = part();
            Supplier<List<AssetOperation>> result;
            boolean isRight;
            try {
                List<AssetOperation> operations = part.operations().get();
                isRight = operations.stream()
                        .allMatch(it -> OperationRules.apply(it, sender, ledger.context(), state)
                                .isEmpty());
                result = () -> operations;
            } catch (MalformedException e) {
                isRight = false;
                result = () -> {
                    throw e;
                };
            }
            if (!isRight) {
                state = before;
            }
            if (isRight || random.nextInt(count * count) == 0) {
                requests.add(part.request());
                results.add(result);
            }
        }
        return new Wish(
                requests.toString(),
                order -> order.perform(requests.toArray(Operation[]::new)),
                () -> results.stream().flatMap(result -> result.get().stream()).toList());
    }

    private Part part() {
        Optional<AssetState> known = state.asset(any(SYMBOLS));
        String memo = rarely() ? any(List.of("x".repeat(256), "é".repeat(129), "\ud800")) : any(List.of("", "家賃"));
        Part part = known.isEmpty() || rarely() ? define(memo) : use(known.get().definition(), memo);
        return new Part(part.request().memo(memo), part.operations());
    }

    private Part define(String memo) {
        String symbol = rarely() ? any(List.of("MON", ledger.genesis.coinSymbol(), "a")) : any(SYMBOLS);
        String name = rarely() ? any(List.of("", "a\nb", "é".repeat(51))) : "Points";
        int decimals = rarely() ? any(List.of(-1, 8, 9, 256)) : random.nextInt(3);
        int offsetHours = rarely() ? any(List.of(-13, 15)) : any(List.of(-12, 0, 9, 14));
        long cap = decimals >= 0 && decimals < 3 ? any(List.of(0, 0, 60)) : 0;
        Set<AssetFlag> flags = EnumSet.noneOf(AssetFlag.class);
        NewAsset asset = NewAsset.of(symbol, name).decimals(decimals).offset(ZoneOffset.ofHours(offsetHours));
        if (cap > 0) {
            asset = asset.cap(Quantity.ofUnits(cap, decimals, symbol).value().toPlainString());
        }
        if (random.nextInt(5) == 0) {
            asset = asset.notTransferable();
        } else {
            flags.add(AssetFlag.TRANSFERABLE);
        }
        if (random.nextInt(4) == 0) {
            asset = asset.membersOnly();
            flags.add(AssetFlag.MEMBERS_ONLY);
        }
        if (random.nextInt(3) > 0) {
            asset = asset.controllable();
            flags.add(AssetFlag.CONTROLLABLE);
        }
        return new Part(
                Operation.define(asset),
                () -> List.of(new AssetOperation.Define(
                        new AssetDefinition(sender, symbol, name, decimals, offsetHours * 60, cap, flags), memo)));
    }

    private Part use(AssetDefinition asset, String memo) {
        AssetId id = asset.id();
        String name = any(List.of(asset.symbol(), id.toHex(), id.toHex().toUpperCase(Locale.ROOT)));
        long units = units();
        Quantity quantity = Quantity.ofUnits(units, asset.decimals(), name);
        PublicKey holder = any(accounts);
        PublicKey other = any(accounts);
        String from = address(holder);
        String to = address(other);
        return switch (random.nextInt(14)) {
            case 0, 1 ->
                spend(
                        Operation.transfer(quantity, to),
                        asset,
                        sender,
                        units,
                        (day, part) -> new AssetOperation.Send(id, other, day, part, memo));
            case 2 ->
                spend(
                        Operation.redeem(quantity, to),
                        asset,
                        sender,
                        units,
                        (day, part) -> new AssetOperation.Redeem(id, other, day, part, memo));
            case 3 ->
                spend(
                        Operation.reclaim(quantity, from, to),
                        asset,
                        holder,
                        units,
                        (day, part) -> new AssetOperation.Reclaim(id, holder, other, day, part, memo));
            case 4 -> {
                long all = validDays(asset, ledger.timeMillis).stream()
                        .mapToLong(day -> lot(holder, asset, day))
                        .sum();
                yield new Part(
                        Operation.reclaimAll(name, from, to),
                        () -> firstLots(
                                asset,
                                holder,
                                all,
                                (day, part) -> new AssetOperation.Reclaim(id, holder, other, day, part, memo)));
            }
            case 5 -> {
                Day day = dayOfLot(holder, asset);
                yield one(
                        inLot(Operation.revokeForever(quantity, from), day),
                        new AssetOperation.Revoke(id, holder, TransactionId.ZERO, day, units, memo));
            }
            case 6 ->
                one(Operation.admit(name, from), new AssetOperation.SetStanding(OperationKind.ADMIT, id, holder, memo));
            case 7 ->
                one(
                        Operation.freeze(name, from),
                        new AssetOperation.SetStanding(OperationKind.FREEZE, id, holder, memo));
            case 8 ->
                one(
                        Operation.unfreeze(name, from),
                        new AssetOperation.SetStanding(OperationKind.UNFREEZE, id, holder, memo));
            case 9 -> one(Operation.handOver(name, to), new AssetOperation.HandOver(id, other, memo));
            case 10 -> {
                PublicKey guardian = random.nextInt(4) == 0 ? PublicKey.ZERO : other;
                yield one(Operation.appoint(name, address(guardian)), new AssetOperation.Appoint(id, guardian, memo));
            }
            default -> {
                Day day = day(asset);
                yield one(
                        inLot(Operation.issue(quantity, to), day),
                        new AssetOperation.Issue(id, other, day, units, memo));
            }
        };
    }

    private Part spend(
            Operation request,
            AssetDefinition asset,
            PublicKey holder,
            long units,
            BiFunction<Day, Long, AssetOperation> operation) {
        if (random.nextInt(3) == 0) {
            Day day = dayOfLot(holder, asset);
            return one(inLot(request, day), operation.apply(day, units));
        }
        return new Part(request, () -> firstLots(asset, holder, units, operation));
    }

    /** If the lots do not suffice, the result is one operation that the ledger refuses. */
    private List<AssetOperation> firstLots(
            AssetDefinition asset, PublicKey holder, long units, BiFunction<Day, Long, AssetOperation> operation) {
        List<AssetOperation> operations = new ArrayList<>();
        long missing = units;
        for (Day day : validDays(asset, ledger.timeMillis)) {
            long part = Math.min(missing, lot(holder, asset, day));
            if (part > 0) {
                operations.add(operation.apply(day, part));
                missing -= part;
            }
        }
        return missing == 0 && units > 0 ? operations : List.of(operation.apply(Day.NEVER, units));
    }

    private static Part one(Operation request, AssetOperation operation) {
        return new Part(request, () -> List.of(operation));
    }

    private static Operation inLot(Operation request, Day day) {
        return day.date().map(request::lot).orElseGet(request::lotForever);
    }

    /** The library refuses an offer whose sides have one asset, although the ledger permits it. None is drawn. */
    private Wish place() {
        PublicKey payee = any(accounts);
        long deadline = ledger.timeMillis
                + (rarely()
                        ? any(List.of(-1L, HoldTerms.MAX_AHEAD_MILLIS, HoldTerms.MAX_AHEAD_MILLIS + 1))
                        : Duration.ofHours(1L + random.nextInt(72)).toMillis());
        String memo = rarely() ? "x".repeat(64 + random.nextInt(2)) : "room";
        Optional<AssetDefinition> held = assetOrCoins();
        Optional<AssetDefinition> asked = assetOrCoins();
        long units = units();
        NewHold hold = held.map(it -> NewHold.of(quantity(units, it), address(payee)))
                .orElseGet(() -> NewHold.of(Coins.ofMon(units), address(payee)))
                .until(Instant.ofEpochMilli(deadline));
        Day heldDay = held.flatMap(asset -> validDays(asset, deadline).stream()
                        .filter(day -> lot(sender, asset, day) >= units)
                        .findFirst())
                .orElse(Day.NEVER);
        if (held.isPresent() && random.nextInt(3) == 0) {
            heldDay = dayOfLot(sender, held.get());
            hold = heldDay.date().map(hold::lot).orElseGet(hold::lotForever);
        }
        Leg price = Leg.NONE;
        if (!asked.equals(held) && random.nextBoolean()) {
            long cost = 1L + random.nextInt(10);
            if (asked.isEmpty()) {
                price = Leg.ofCoins(cost);
                hold = hold.price(Coins.ofMon(cost));
            } else {
                price = new Leg(asked.get().id(), dayOfLot(payee, asked.get()), cost);
                Optional<LocalDate> date = price.lastDay().date();
                Quantity quantity = quantity(cost, asked.get());
                hold = date.isPresent() ? hold.price(quantity, date.get()) : hold.priceForever(quantity);
            }
        }
        return place(
                hold, memo, payee, held.map(AssetDefinition::id).orElse(AssetId.ZERO), heldDay, units, price, deadline);
    }

    private Wish place(
            NewHold hold, String memo, PublicKey payee, AssetId asset, Day day, long units, Leg price, long deadline) {
        long salt = ledger.account(sender).nextNonce();
        return new Wish(
                hold.json() + " " + memo,
                order -> order.hold(hold, memo),
                () -> List.of(new HoldOperation.Place(
                        new HoldTerms(sender, payee, new Leg(asset, day, units), price, deadline, salt, memo))));
    }

    /** The library takes a hold with a price only by {@code accept}. */
    private Wish end(HoldTerms terms) {
        String id = terms.id().toHex();
        int choice = random.nextInt(3);
        if (choice == 0) {
            return new Wish(
                    "release " + terms, order -> order.release(id), () -> List.of(new HoldOperation.Release(terms)));
        }
        if (choice == 1 || terms.hasPrice()) {
            return new Wish(
                    "accept " + terms,
                    order -> order.accept(id),
                    () -> List.of(new HoldOperation.Take(terms, terms.held().amount())));
        }
        long units = units();
        Optional<Quantity> part = state.asset(terms.held().asset()).map(it -> quantity(units, it.definition()));
        return new Wish(
                "take " + units + " of " + terms,
                order -> part.map(it -> order.take(id, it)).orElseGet(() -> order.take(id, Coins.ofMon(units))),
                () -> List.of(new HoldOperation.Take(terms, units)));
    }

    private Optional<AssetDefinition> assetOrCoins() {
        return random.nextInt(4) == 0
                ? Optional.empty()
                : state.asset(any(SYMBOLS)).map(AssetState::definition);
    }

    private static Quantity quantity(long units, AssetDefinition asset) {
        return Quantity.ofUnits(units, asset.decimals(), asset.symbol());
    }

    private long units() {
        return rarely() ? any(List.of(0L, Long.MAX_VALUE)) : 1L + random.nextInt(random.nextBoolean() ? 5 : 30);
    }

    private Day day(AssetDefinition asset) {
        int ahead = rarely() ? Day.MAX_AHEAD + random.nextInt(2) : random.nextInt(7) - 1;
        Day day = random.nextInt(4) == 0
                ? Day.NEVER
                : new Day(asset.dayAt(ledger.timeMillis).number() + ahead);
        days.add(day);
        return day;
    }

    /** Mostly the day of a lot that exists, which may have expired. */
    private Day dayOfLot(PublicKey holder, AssetDefinition asset) {
        List<Day> held =
                days.stream().filter(day -> lot(holder, asset, day) > 0).toList();
        return held.isEmpty() || rarely() ? day(asset) : any(held);
    }

    private SortedSet<Day> validDays(AssetDefinition asset, long timeMillis) {
        return days.tailSet(asset.dayAt(timeMillis));
    }

    private long lot(PublicKey holder, AssetDefinition asset, Day day) {
        return state.lot(new LotKey(holder, asset.id(), day)).amount();
    }

    private String address(PublicKey key) {
        return rarely() ? ledger.address(key).toUpperCase(Locale.ROOT) : ledger.address(key);
    }

    private boolean rarely() {
        return random.nextInt(20) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
