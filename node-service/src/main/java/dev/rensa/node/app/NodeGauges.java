package dev.rensa.node.app;

import dev.rensa.node.api.EventStream;
import dev.rensa.node.lab.Lab;
import dev.rensa.node.quorum.ConsensusRole;
import dev.rensa.node.quorum.QuorumNode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Gauges that are read from the node at each scrape. */
@Singleton
class NodeGauges {

    private final MeterRegistry registry;
    private final EventStream stream;

    NodeGauges(MeterRegistry registry, EventStream stream) {
        this.registry = registry;
        this.stream = stream;
    }

    void watch(RunningNode node) {
        Gauge.builder("rensa.events.clients", stream, EventStream::clientCount)
                .baseUnit("clients")
                .description("Open event streams")
                .register(registry);
        FunctionCounter.builder("rensa.events.dropped", stream, EventStream::clientsDropped)
                .baseUnit("clients")
                .description("Clients of the event stream that were too slow or stopped reading")
                .register(registry);
        Gauge.builder("rensa.chain.height", node, it -> it.chain.head().height())
                .description("Height of the canonical chain's tip")
                .register(registry);
        Gauge.builder(
                        "rensa.chain.header.height",
                        node,
                        it -> it.core.progress().headerHeight())
                .description("Height of the best known header")
                .register(registry);
        Gauge.builder(
                        "rensa.snapshot.base.height",
                        node,
                        it -> it.core.snapshot().baseHeight())
                .description("Height of the snapshot that was or is being imported; 0 if there is none")
                .register(registry);
        Gauge.builder("rensa.snapshot.chunks", node, it -> it.core.snapshot().chunksDone())
                .description("Progress of the snapshot import, in sixty-fourths of the accounts")
                .register(registry);
        new MempoolMeters(registry, node).register();
        watchSync(node);
        watchPeers(node);
        Gauge.builder("rensa.writer.busy", node, it -> it.writer.busyMillis() / 1_000.0)
                .baseUnit("seconds")
                .description("How long the writer's current task has been running")
                .register(registry);
        watchClock(node);
        watchQuorum(node);
        FunctionCounter.builder("rensa.mining.hashes", node, it -> it.miner.totalHashes())
                .description("Hashes tried")
                .register(registry);
    }

    private void watchQuorum(RunningNode node) {
        Gauge.builder("rensa.quorum.heartbeat.remaining", node, NodeGauges::secondsUntilHeartbeat)
                .baseUnit("seconds")
                .description("Time until an idle quorum network owes its next block; 0 on other networks")
                .register(registry);
        Gauge.builder("rensa.quorum.voting", node, it -> count(it, ConsensusRole::isVoting))
                .description("1 if this node is a validator that votes")
                .register(registry);
        Gauge.builder("rensa.quorum.silent", node, it -> count(it, its -> its.isValidator() && !its.isVoting()))
                .description("1 if this node is a validator and does not vote")
                .register(registry);
        Gauge.builder(
                        "rensa.quorum.standstill",
                        node,
                        it -> count(it, its -> its.problem().isPresent()))
                .description("1 while no block becomes final although transactions wait")
                .register(registry);
        Gauge.builder(
                        "rensa.quorum.evidence",
                        node,
                        it -> it.quorum.map(quorum -> quorum.evidence().size()).orElse(0))
                .baseUnit("validators")
                .description("Validators that contradicted themselves")
                .register(registry);
    }

    private static double secondsUntilHeartbeat(RunningNode node) {
        long ageMillis = System.currentTimeMillis() - node.chain.head().header().timestampMillis();
        return node.chain
                        .genesis()
                        .quorum()
                        .map(rules -> Math.max(0, rules.heartbeatMillis() - ageMillis))
                        .orElse(0L)
                / 1_000.0;
    }

    private static int count(RunningNode node, Predicate<ConsensusRole> condition) {
        return node.quorum.map(QuorumNode::standing).filter(condition).isPresent() ? 1 : 0;
    }

    private void watchClock(RunningNode node) {
        Gauge.builder("rensa.clock.offset", node, NodeGauges::clockOffsetSeconds)
                .baseUnit("seconds")
                .description("This node's clock minus the median of its peers' clocks; NaN while unknown")
                .register(registry);
        Gauge.builder("rensa.clock.blocked", node, it -> it.core.clock().blockedMillis() / 1_000.0)
                .baseUnit("seconds")
                .description("Time until the next block is possible, when the newest blocks are dated ahead of this "
                        + "node's clock")
                .register(registry);
    }

    private static double clockOffsetSeconds(RunningNode node) {
        OptionalLong offset = node.core.clock().offsetMillis();
        return offset.isPresent() ? offset.getAsLong() / 1_000.0 : Double.NaN;
    }

    private void watchPeers(RunningNode node) {
        Gauge.builder("rensa.peers", node, it -> it.transport.links().size())
                .description("Connected nodes")
                .register(registry);
        Gauge.builder("rensa.peers.receiving", node, it -> it.transport.receivingBytes())
                .baseUnit("bytes")
                .description("Size of the large messages from all peers that are being received or processed")
                .register(registry);
        Gauge.builder("rensa.peers.sending", node, it -> it.transport.sendingBytes())
                .baseUnit("bytes")
                .description("Size of the send queues of all peers")
                .register(registry);
        Gauge.builder(
                        "rensa.lab.faults",
                        node,
                        it -> it.lab.map(Lab::faults).map(Map::size).orElse(0))
                .description("Links that the lab disturbs")
                .register(registry);
        TrafficMeters.register(registry, node.transport.traffic());
    }

    private void watchSync(RunningNode node) {
        Gauge.builder("rensa.sync.target.height", node, it -> it.core.progress().targetHeight())
                .description("Best height that a trustworthy peer has reported")
                .register(registry);
        Gauge.builder(
                        "rensa.sync.transactions.per.second",
                        node,
                        it -> it.core.progress().transactionsPerSecond())
                .description("Transactions of the blocks that joined the chain during the last 20 s")
                .register(registry);
        Gauge.builder(
                        "rensa.sync.remaining",
                        node,
                        it -> it.core.progress().remainingMillis().orElse(-1_000) / 1_000.0)
                .baseUnit("seconds")
                .description("Time until the node is caught up, at the speed of the last 20 s; -1 if unknown")
                .register(registry);
        Gauge.builder("rensa.sync.checking", node, it -> it.core.checkingBytes())
                .baseUnit("bytes")
                .description("Bodies that were received and are not validated yet")
                .register(registry);
    }
}
