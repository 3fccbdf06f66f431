package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.Chain;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.AssetCalendar;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AssetKey;
import dev.rensa.protocol.state.HoldKey;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.ReversalKey;
import dev.rensa.protocol.state.StandingKey;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.OperationKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** An asset that is issued, sent, held and redeemed, while its issuer freezes the payers. Its first day ends during a run. */
final class PointsTraffic {

    /** In this offset, midnight is 40 s after the start of a world. */
    private static final int OFFSET_MINUTES = 106;

    private static final PrivateKey ISSUER = Money.account(1);
    static final List<PrivateKey> HOLDERS = List.of(Money.account(2), Money.account(3), Money.account(4));
    private static final AssetDefinition POINT = new AssetDefinition(
            ISSUER.publicKey(),
            "POINT",
            "Points",
            0,
            OFFSET_MINUTES,
            0,
            Set.of(AssetFlag.TRANSFERABLE, AssetFlag.CONTROLLABLE));
    static final AssetId ID = POINT.id();
    private static final Day FIRST_DAY = POINT.dayAt(Money.START_MILLIS);
    static final List<Day> LAST_DAYS = List.of(FIRST_DAY, new Day(FIRST_DAY.number() + 1), Day.NEVER);

    private static final TransactionId SALE = TransactionId.fromHex("5a".repeat(32));

    private final World world;
    private final Random random;

    PointsTraffic(World world, Random random) {
        this.world = world;
        this.random = random;
    }

    /** Submits a payment at one node. Sometimes another node gets the freeze of its payer at the same moment. */
    void act(SimulatedNode node, SimulatedNode other) {
        if (!node.isUp() || node.rules() < RulesVersion.ASSETS) {
            return;
        }
        if (node.chain().asset(ID).isEmpty()) {
            List<AssetOperation> operations = new ArrayList<>(List.of(new AssetOperation.Define(POINT, "")));
            HOLDERS.forEach(holder -> LAST_DAYS.stream()
                    .filter(day -> !day.isBefore(POINT.dayAt(node.ledgerClock().timeMillis())))
                    .forEach(day -> operations.add(new AssetOperation.Issue(ID, holder.publicKey(), day, 100, ""))));
            submit(node, ISSUER, Amount.ofCoins(1), operations);
            return;
        }
        PrivateKey payer = any(HOLDERS);
        submit(node, payer, Amount.ofMon(10), List.of(payment(), payment()));
        if (other.isUp()) {
            submit(other, ISSUER, Amount.ofMon(random.nextLong(10, 20)), List.of(order(other, payer.publicKey())));
        }
        if (node.isUp() && node.rules() >= RulesVersion.HOLDS) {
            new HoldTraffic(this, random).act(node, other);
        }
    }

    /** Defines another asset, and issues points whose last day is so many days away. */
    void issueFor(int days, SimulatedNode node) {
        AssetDefinition bonus = new AssetDefinition(ISSUER.publicKey(), "BONUS", "Bonus", 0, 0, 0, Set.of());
        Day lastDay = new Day(FIRST_DAY.number() + days);
        AssetOperation issue =
                new AssetOperation.Issue(bonus.id(), HOLDERS.getFirst().publicKey(), lastDay, 100, "");
        submit(node, ISSUER, Amount.ofCoins(1), List.of(new AssetOperation.Define(bonus, ""), issue));
    }

    private AssetOperation payment() {
        long amount = random.nextLong(1, 30);
        return random.nextBoolean()
                ? new AssetOperation.Send(ID, any(HOLDERS).publicKey(), any(LAST_DAYS), amount, "")
                : new AssetOperation.Redeem(ID, ISSUER.publicKey(), any(LAST_DAYS), amount, "");
    }

    private AssetOperation order(SimulatedNode node, PublicKey payer) {
        if (node.chain().standing(payer, ID).frozen()) {
            return new AssetOperation.SetStanding(OperationKind.UNFREEZE, ID, payer, "");
        }
        return switch (random.nextInt(node.rules() < RulesVersion.REFUNDS ? 4 : 6)) {
            case 0 -> new AssetOperation.SetStanding(OperationKind.FREEZE, ID, payer, "");
            case 1 -> new AssetOperation.Reclaim(ID, payer, any(HOLDERS).publicKey(), any(LAST_DAYS), 50, "");
            case 4 -> new AssetOperation.Refund(ID, payer, ISSUER.publicKey(), SALE, any(LAST_DAYS), 10, "");
            case 5 -> new AssetOperation.Revoke(ID, payer, SALE, any(LAST_DAYS), 20, "");
            default -> new AssetOperation.Issue(ID, payer, any(LAST_DAYS), 40, "");
        };
    }

    void submit(SimulatedNode node, PrivateKey sender, Amount fee, List<AssetOperation> operations) {
        BlockHash network = node.chain().networkHash();
        AssetBody body = AssetBody.of(
                Genesis.networkId(network), sender.publicKey(), node.nextNonceOf(sender.publicKey()), operations);
        world.submit(node, body.withFee(fee).sign(sender, network, new byte[32]));
    }

    <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    /** What is issued is redeemed, expired or outstanding, and the lots and holds say the same. */
    static void checkTotals(SimulatedNode node) {
        Chain chain = node.chain();
        chain.asset(ID).ifPresent(asset -> {
            long timeMillis = chain.head().header().timestampMillis();
            Map<Boolean, Long> byExpiry = Stream.concat(
                            lots().map(chain::lot)
                                    .filter(lot -> !lot.isEmpty())
                                    .map(lot -> new Leg(ID, lot.stateKey().lastDay(), lot.amount())),
                            HoldTraffic.held(chain, ID))
                    .collect(Collectors.partitioningBy(
                            leg -> leg.lastDay().isBefore(POINT.dayAt(timeMillis)),
                            Collectors.summingLong(Leg::amount)));
            assertThat(totals(chain))
                    .as("the totals of %s", node)
                    .isEqualTo(new AssetTotals(
                            asset.issued() - chain.reversed(ID).revoked(),
                            asset.redeemed() - chain.reversed(ID).refunded(),
                            byExpiry.getOrDefault(true, 0L),
                            byExpiry.getOrDefault(false, 0L)));
        });
    }

    static AssetTotals totals(Chain chain) {
        return AssetCalendar.at(
                chain.head().header().timestampMillis(), chain.asset(ID).orElseThrow(), chain);
    }

    /** The entries that this traffic can change, apart from the calendar. */
    static List<StateEntry> entries(Chain chain) {
        List<StateKey> keys = new ArrayList<>(List.of(new AssetKey(ID), ReversalKey.total(ID)));
        lots().forEach(keys::add);
        HOLDERS.forEach(holder -> keys.add(new StandingKey(holder.publicKey(), ID)));
        HoldTraffic.open(chain).forEach(terms -> keys.add(new HoldKey(terms)));
        return chain.entries(keys);
    }

    /** What the indexes list: all assets, and the lots and standings of each holder. */
    static List<StateEntry> indexed(Chain chain) {
        return chain.atHead(state -> {
                    List<StateEntry> listed = new ArrayList<>(state.assets("", 100));
                    HOLDERS.forEach(
                            holder -> listed.addAll(state.holdings(holder.publicKey(), null, new byte[0], 100)));
                    return listed;
                })
                .orElseThrow();
    }

    private static Stream<LotKey> lots() {
        return HOLDERS.stream()
                .flatMap(holder -> LAST_DAYS.stream().map(day -> new LotKey(holder.publicKey(), ID, day)));
    }

    /** The operations in the canonical blocks of a node, by their kind. */
    static Stream<OperationKind> included(Chain chain) {
        return LongStream.rangeClosed(1, chain.head().height())
                .mapToObj(height ->
                        chain.canonicalHash(height).flatMap(chain::block).orElseThrow())
                .flatMap(block -> block.transactions().stream())
                .flatMap(transaction ->
                        transaction instanceof AssetTransaction assets ? assets.operations().stream() : Stream.empty())
                .map(AssetOperation::kind);
    }
}
