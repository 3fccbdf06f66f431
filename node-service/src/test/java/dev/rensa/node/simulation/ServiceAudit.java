package dev.rensa.node.simulation;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Checks what users of a quorum network notice: its time, its leaders, its ready nodes and its payments. */
final class ServiceAudit {

    /** Clocks that count as right are up to 2 s off. */
    private static final long MAX_TIME_ERROR_MILLIS = AdjustedClock.WINDOW_MILLIS + 2_000;

    /** A ready node has the blocks that an honest peer had this long ago, or lacks only so many blocks. */
    static final long NEAR_TIP_MILLIS = 8_000;

    static final int NEAR_TIP_BLOCKS = 25;

    /** Enough to connect again, to catch up, and for two timeouts. It counts from the end of the faults. */
    static final long MAX_PAYMENT_MILLIS = 10_000;

    private static final long LOOK_MILLIS = 250;

    private final World world;
    private final Customers customers;

    /** By node and peer: a height of the peer that the node does not have yet. */
    private final Map<List<SimulatedNode>, Gap> gaps = new HashMap<>();

    private long calmSinceMillis = Long.MAX_VALUE;

    private record Gap(long height, long sinceMillis) {}

    /** Begins to watch. It throws an AssertionError at the moment when something is wrong. */
    ServiceAudit(World world, Customers customers) {
        this.world = world;
        this.customers = customers;
        look();
    }

    /** The network has no more faults than it tolerates, so payments must become final from now on. */
    void expectPayments() {
        calmSinceMillis = world.schedule().nowMillis();
    }

    private void look() {
        world.schedule().after(LOOK_MILLIS, this::look);
        long now = world.schedule().nowMillis();
        List<SimulatedNode> honest = world.honest();
        for (SimulatedNode node : honest) {
            require(aheadMillis(node) <= MAX_TIME_ERROR_MILLIS, "ledger time is ahead");
            honest.forEach(peer -> checkNearTip(node, peer, now));
        }
        long sentMillis = Math.max(calmSinceMillis, customers.oldestOpenMillis().orElse(now));
        require(now - sentMillis <= MAX_PAYMENT_MILLIS, "a payment is not final in time");
    }

    private long aheadMillis(SimulatedNode node) {
        return node.chain().head().header().timestampMillis() - world.schedule().nowMillis();
    }

    private void checkNearTip(SimulatedNode node, SimulatedNode peer, long now) {
        List<SimulatedNode> pair = List.of(node, peer);
        if (node.height() >= peer.height() || !world.network().isConnected(node, peer)) {
            gaps.remove(pair);
            return;
        }
        Gap gap =
                gaps.merge(pair, new Gap(peer.height(), now), (old, next) -> node.height() < old.height() ? old : next);
        boolean isFar = now - gap.sinceMillis() > NEAR_TIP_MILLIS && peer.height() - node.height() > NEAR_TIP_BLOCKS;
        require(!isFar || !node.core().progress().ready(), node + " is ready far from the tip");
    }

    /** Checks the blocks above a height: each of these validators has proposed at least half of an equal share. */
    void checkBlocksAbove(long height, List<SimulatedNode> validators) {
        SimulatedNode reference = validators.getFirst();
        require(aheadMillis(reference) >= -MAX_TIME_ERROR_MILLIS, "ledger time is behind");
        List<PublicKey> proposers = LongStream.rangeClosed(height + 1, reference.height())
                .mapToObj(each ->
                        reference.chain().bestAt(each).orElseThrow().header().miner())
                .toList();
        for (SimulatedNode node : validators) {
            long proposed =
                    proposers.stream().filter(Money.miner(node.index())::equals).count();
            require(
                    2 * proposed * reference.validators().size() >= proposers.size(),
                    node + " has proposed only " + proposed + " of " + proposers.size() + " blocks");
        }
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise + ": " + world.describe());
        }
    }
}
