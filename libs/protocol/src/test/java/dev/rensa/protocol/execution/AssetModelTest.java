package dev.rensa.protocol.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.AssetVectors;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.execution.AssetModel.Asset;
import dev.rensa.protocol.execution.AssetModel.Hold;
import dev.rensa.protocol.execution.AssetModel.Order;
import dev.rensa.protocol.execution.AssetModel.Side;
import dev.rensa.protocol.execution.AssetModel.Step;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.ReversalSum;
import dev.rensa.protocol.state.Standing;
import dev.rensa.protocol.state.StandingKey;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Appoint;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Reversal;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.verdict.Rejection;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The state transition and an independent model play the same random transactions. {@code -Dseed=N} repeats a run. */
class AssetModelTest {
    private static final int LEDGERS = Integer.getInteger("ledgers", 20);
    private static final int TRANSACTIONS = 500;
    private static final List<PublicKey> KEYS = IntStream.rangeClosed(1, RandomOrders.ACCOUNTS)
            .mapToObj(number -> PublicKey.fromHex(("0" + number).repeat(32)))
            .toList();

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final RandomOrders orders = new RandomOrders(new Random(seed));
    private final RandomHolds holds = new RandomHolds(orders);
    private final Set<String> reached = new TreeSet<>();
    private final Map<StateKey, StateEntry> stored = new HashMap<>();
    private final StateReader state = key -> stored.getOrDefault(key, key.absent());
    private AssetModel model = new AssetModel();
    private long nowMillis;
    private long feesMon;

    @Test
    void shouldGiveTheAnswersAndTotalsOfTheModel() {
        System.out.println("AssetModelTest -Dseed=" + seed);

        for (int ledger = 0; ledger < LEDGERS; ledger++) {
            begin();
            for (int i = 0; i < TRANSACTIONS; i++) {
                nowMillis = orders.timeAfter(nowMillis);
                model.moveTo(nowMillis);
                Order order = i % 5 < 3 ? orders.next(model) : holds.next(model);
                play(order);
                order.steps().stream()
                        .flatMap(step -> step.hold() == null
                                ? Stream.of(step.asset())
                                : Stream.of(step.asset(), step.hold().price().asset()))
                        .distinct()
                        .filter(model.issuers::containsKey)
                        .forEach(this::compareTotals);
            }
            compareState();
            releaseAllHolds();
            compareState();
            copyIntoGenesis();
        }

        assertThat(reached)
                .as("seed %d", seed)
                .containsAll(RandomOrders.KINDS)
                .containsAll(RandomHolds.KINDS)
                .contains(
                        "unknown-version",
                        "unknown-sender",
                        "nonce-too-low",
                        "nonce-gap",
                        "insufficient-funds",
                        "fee-below-minimum",
                        "symbol-taken",
                        "unknown-asset",
                        "not-issuer",
                        "not-transferable",
                        "not-controllable",
                        "not-member",
                        "account-frozen",
                        "last-day-passed",
                        "last-day-too-far",
                        "insufficient-lot",
                        "cap-exceeded",
                        "total-overflow",
                        "day-not-over",
                        "wrong-totals",
                        "not-guardian",
                        "refund-too-large",
                        "invalid-hold",
                        "unknown-hold",
                        "hold-exists",
                        "deadline-passed",
                        "deadline-too-far",
                        "not-payee",
                        "hold-not-late");
    }

    private void begin() {
        model = new AssetModel();
        stored.clear();
        feesMon = 0;
        nowMillis = 1_767_225_600_000L;
        for (int account = 0; account < 2; account++) {
            model.fund(account, 20 * AssetModel.COIN);
            stored.put(new AccountKey(KEYS.get(account)), new AccountState(KEYS.get(account), Amount.ofCoins(20), 0));
        }
    }

    private void play(Order order) {
        AssetModel after = model.copy();
        String expected = after.play(order);
        StateOverlay overlay = new StateOverlay(state);

        ExecutionResult result =
                StateTransition.apply(transaction(order), new BlockContext(order.rules(), nowMillis, "Rns"), overlay);

        if (result instanceof ExecutionResult.Rejected(Rejection why)) {
            assertThat(why.reason().code() + (why.operation() == null ? "" : " " + why.operation()))
                    .as("seed %d: %s", seed, order)
                    .isEqualTo(expected);
            assertThat(overlay.changed()).as("seed %d: %s", seed, order).isEmpty();
            reached.add(why.reason().code());
        } else {
            assertThat(AssetModel.OK).as("seed %d: %s", seed, order).isEqualTo(expected);
            overlay.changed()
                    .forEach(entry -> stored.compute(entry.stateKey(), (_, _) -> entry.isEmpty() ? null : entry));
            order.steps().forEach(step -> reached.add(step.kind()));
            model = after;
            feesMon += order.fee();
            checkCoins();
        }
    }

    /** Every coin is in a balance, in a hold, or was paid as a fee. */
    private void checkCoins() {
        long mon = stored.values().stream()
                .mapToLong(entry -> switch (entry) {
                    case AccountState account -> account.balance().mon();
                    case OpenHold hold
                    when hold.terms().held().isCoins() -> hold.terms().held().amount();
                    default -> 0;
                })
                .sum();

        assertThat(mon + feesMon).as("all coins, seed %d", seed).isEqualTo(40 * AssetModel.COIN);
    }

    /** No hold locks anything for more than 31 days, whatever has happened to its parties. */
    private void releaseAllHolds() {
        nowMillis += AssetModel.MONTH_MILLIS + 1;
        model.moveTo(nowMillis);
        for (Hold hold : List.copyOf(model.holds.keySet())) {
            play(new Order(4, 0, model.nonces.getOrDefault(0, 0L), 0, List.of(new Step("release", hold, 0))));
        }

        assertThat(model.holds).as("seed %d", seed).isEmpty();
    }

    /** Issued = redeemed + expired + outstanding, and outstanding is the sum of all lots and holds that have not expired. */
    private void compareTotals(Asset asset) {
        AssetState real = state.asset(definition(asset).id()).orElseThrow();
        AssetTotals totals = AssetCalendar.at(nowMillis, real, state);
        long inLots = stored.values().stream()
                .map(entry -> switch (entry) {
                    case Lot(LotKey key, long amount) -> new Leg(key.asset(), key.lastDay(), amount);
                    case OpenHold hold -> hold.terms().held();
                    default -> Leg.NONE;
                })
                .filter(leg -> leg.asset().equals(real.id()) && leg.lastDay().number() >= model.today(asset))
                .mapToLong(Leg::amount)
                .sum();

        assertThat(numbers(totals)).as("seed %d", seed).isEqualTo(model.totals(asset, AssetModel.NEVER));
        assertThat(totals.outstanding())
                .as("seed %d", seed)
                .isEqualTo(inLots)
                .isEqualTo(model.outstanding(asset).longValueExact());
        assertThat(state.guardian(real.id()))
                .as("seed %d", seed)
                .isEqualTo(Optional.ofNullable(model.guardians.get(asset)).map(KEYS::get));
    }

    /** Each period has the reversals of its own days. */
    private void compareReversals(Asset asset) {
        for (long to : List.of(model.today(asset), model.today(asset) - 1, model.today(asset) - 40)) {
            ReversalSum real = AssetCalendar.reversed(
                    day(to - 1_100), day(to), definition(asset).id(), state);
            assertThat(Stream.of("refunded", "revoked")
                            .map(what -> model.sum(asset, to, what)
                                    .subtract(model.sum(asset, to - 1_101, what))
                                    .longValueExact()))
                    .as("seed %d", seed)
                    .containsExactly(real.refunded(), real.revoked());
        }
    }

    private void compareState() {
        List<StateEntry> expected = new ArrayList<>();
        Stream.of(model.live, model.expired)
                .forEach(lots -> lots.forEach((pocket, amount) -> expected.add(new Lot(
                        new LotKey(
                                KEYS.get(pocket.holder()),
                                definition(pocket.asset()).id(),
                                day(pocket.lastDay())),
                        amount.longValueExact()))));
        for (int account = 0; account < KEYS.size(); account++) {
            PublicKey key = KEYS.get(account);
            expected.add(new AccountState(
                    key, Amount.ofMon(model.coins.getOrDefault(account, 0L)), model.nonces.getOrDefault(account, 0L)));
            for (Asset asset : model.issuers.keySet()) {
                expected.add(new Standing(
                        new StandingKey(key, definition(asset).id()),
                        model.is("member", account, asset),
                        model.is("frozen", account, asset)));
            }
        }
        model.holds.keySet().forEach(hold -> expected.add(OpenHold.of(terms(hold))));
        expected.removeIf(StateEntry::isEmpty);

        assertThat(stored.values())
                .as("seed %d", seed)
                .filteredOn(entry -> entry instanceof Lot
                        || entry instanceof Standing
                        || entry instanceof OpenHold
                        || entry instanceof AccountState)
                .containsExactlyInAnyOrderElementsOf(expected);
        model.issuers.keySet().forEach(this::compareTotals);
        model.issuers.keySet().forEach(this::compareReversals);
    }

    /** A genesis must accept every state that operations can reach. */
    private void copyIntoGenesis() {
        model.issuers.values().forEach(issuer -> {
            KnownAccountKey key = new KnownAccountKey(KEYS.get(issuer));
            stored.put(key, new KnownAccount(key, true));
        });
        List<HashedEntry> entries = stored.values().stream()
                .filter(HashedEntry.class::isInstance)
                .map(entry -> ByteReader.decodeAll(entry.toBytes(), HashedEntry::read))
                .toList();

        Genesis copy = AssetVectors.genesisAt(nowMillis, 4).withState(List.of(), entries);

        assertThat(copy.entries()).hasSameSizeAs(entries);
    }

    private static AssetTransaction transaction(Order order) {
        return AssetBody.of(
                        1,
                        KEYS.get(order.sender()),
                        order.nonce(),
                        order.steps().stream().map(AssetModelTest::operation).toList())
                .withFee(Amount.ofMon(order.fee()))
                .withSignature(Signature.of(new byte[Signature.LENGTH], 0));
    }

    private static AssetOperation operation(Step step) {
        AssetId id = idOf(step.asset());
        PublicKey holder = KEYS.get(step.holder());
        PublicKey recipient = step.recipient() == AssetModel.NOBODY ? PublicKey.ZERO : KEYS.get(step.recipient());
        Day day = day(step.day());
        long[] totals =
                step.totals().stream().mapToLong(BigInteger::longValueExact).toArray();
        OperationKind kind = OperationKind.ofCode(step.kind()).orElseThrow();
        return switch (kind) {
            case DEFINE -> new Define(definition(step.asset()), "");
            case ISSUE -> new Issue(id, recipient, day, step.amount(), "");
            case TRANSFER -> new Send(id, recipient, day, step.amount(), "");
            case REDEEM -> new Redeem(id, recipient, day, step.amount(), "");
            case ADMIT, FREEZE, UNFREEZE -> new SetStanding(kind, id, holder, "");
            case RECLAIM -> new Reclaim(id, holder, recipient, day, step.amount(), "");
            case HAND_OVER -> new HandOver(id, recipient, "");
            case CLEAR -> new Clear(id, holder, day, "");
            case CERTIFY -> new Certify(id, day, new AssetTotals(totals[0], totals[1], totals[2], totals[3]), "");
            case REFUND -> new Refund(id, recipient, holder, Reversal.NO_SALE, day, step.amount(), "");
            case REVOKE -> new Revoke(id, holder, Reversal.NO_SALE, day, step.amount(), "");
            case APPOINT -> new Appoint(id, recipient, "");
            case HOLD -> new HoldOperation.Place(terms(step.hold()));
            case TAKE -> new HoldOperation.Take(terms(step.hold()), step.amount());
            case RELEASE -> new HoldOperation.Release(terms(step.hold()));
        };
    }

    private static HoldTerms terms(Hold hold) {
        return new HoldTerms(
                KEYS.get(hold.payer()),
                KEYS.get(hold.payee()),
                leg(hold.held()),
                leg(hold.price()),
                hold.deadline(),
                0,
                "");
    }

    private static Leg leg(Side side) {
        return new Leg(idOf(side.asset()), day(side.day()), side.amount());
    }

    private static AssetId idOf(Asset asset) {
        return asset == null ? AssetId.ZERO : definition(asset).id();
    }

    private static AssetDefinition definition(Asset asset) {
        Set<AssetFlag> flags = EnumSet.allOf(AssetFlag.class);
        flags.removeIf(flag -> !switch (flag) {
            case TRANSFERABLE -> asset.transferable();
            case MEMBERS_ONLY -> asset.membersOnly();
            case CONTROLLABLE -> asset.controllable();
        });
        return new AssetDefinition(
                KEYS.get(asset.creator()), asset.symbol(), "name", 0, asset.offsetMinutes(), asset.cap(), flags);
    }

    private static Day day(long number) {
        return number == AssetModel.NEVER ? Day.NEVER : new Day(Math.toIntExact(number));
    }

    private static List<BigInteger> numbers(AssetTotals totals) {
        return LongStream.of(totals.issued(), totals.redeemed(), totals.expired(), totals.outstanding())
                .mapToObj(BigInteger::valueOf)
                .toList();
    }
}
