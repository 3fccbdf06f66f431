package dev.rensa.node.simulation;

import dev.rensa.node.chain.Chain;
import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Holds of coins and of points, with and without prices. Their deadlines are so near that takes and releases race. */
final class HoldTraffic {

    private final PointsTraffic points;
    private final Random random;

    HoldTraffic(PointsTraffic points, Random random) {
        this.points = points;
        this.random = random;
    }

    /** Places a hold, and often ends another. Sometimes a second node gets a release of it at the same moment. */
    void act(SimulatedNode node, SimulatedNode other) {
        int first = random.nextInt(PointsTraffic.HOLDERS.size());
        PrivateKey payer = holder(first);
        HoldTerms terms = new HoldTerms(
                payer.publicKey(),
                holder(first + 1).publicKey(),
                leg(),
                random.nextBoolean() ? leg() : Leg.NONE,
                node.ledgerClock().timeMillis() + random.nextLong(1_000, 12_000),
                random.nextLong(),
                "");
        submit(node, payer, new HoldOperation.Place(terms));
        List<HoldTerms> open = open(node.chain());
        if (open.size() < 3) {
            return;
        }
        HoldTerms ending = points.any(open);
        PrivateKey payee = PointsTraffic.HOLDERS.stream()
                .filter(key -> key.publicKey().equals(ending.payee()))
                .findAny()
                .orElseThrow();
        long held = ending.held().amount();
        submit(node, payee, new HoldOperation.Take(ending, ending.hasPrice() ? held : random.nextLong(held) + 1));
        if (other.isUp() && random.nextBoolean()) {
            submit(other, points.any(PointsTraffic.HOLDERS), new HoldOperation.Release(ending));
        }
    }

    private void submit(SimulatedNode node, PrivateKey sender, HoldOperation operation) {
        points.submit(node, sender, Amount.ofMon(10), List.of(operation));
    }

    private Leg leg() {
        long amount = random.nextLong(1, 10);
        return random.nextBoolean()
                ? Leg.ofCoins(amount)
                : new Leg(PointsTraffic.ID, points.any(PointsTraffic.LAST_DAYS), amount);
    }

    private static PrivateKey holder(int number) {
        return PointsTraffic.HOLDERS.get(number % PointsTraffic.HOLDERS.size());
    }

    /** The holds that the index lists. */
    static List<HoldTerms> open(Chain chain) {
        List<HoldTerms> open = new ArrayList<>();
        if (chain.head().header().version() >= RulesVersion.HOLDS) {
            chain.atHead(state -> {
                state.scanHolds(HoldQuery.ALL, new byte[0], open::add);
                return open;
            });
        }
        return open;
    }

    /** What is held of one asset, or of coins. */
    static Stream<Leg> held(Chain chain, AssetId asset) {
        return open(chain).stream()
                .map(HoldTerms::held)
                .filter(leg -> leg.asset().equals(asset));
    }
}
