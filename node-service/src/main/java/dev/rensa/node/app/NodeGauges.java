package dev.rensa.node.app;

import dev.rensa.node.api.EventStream;
import dev.rensa.node.app.miner.MinerThread;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.core.NodeCore;
import dev.rensa.node.member.MemberFile;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.peer.PeerTransport;
import dev.rensa.node.peer.Traffic;
import dev.rensa.node.quorum.ConsensusRole;
import dev.rensa.node.quorum.QuorumNode;
import dev.rensa.node.quorum.rules.RulesStatus;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.api.standstill.StandstillCode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Meters that are read from the node at each scrape. */
final class NodeGauges {

    private final MeterRegistry registry;
    private final RunningNode node;
    private final ChainView chain;
    private final NodeCore core;

    NodeGauges(MeterRegistry registry, RunningNode node) {
        this.registry = registry;
        this.node = node;
        this.chain = node.store.chain;
        this.core = node.logic.core;
    }

    void register(EventStream stream) {
        gauge("rensa.events.clients", "clients", "Open event streams", stream::clientCount);
        FunctionCounter.builder("rensa.events.dropped", stream, EventStream::clientsDropped)
                .baseUnit("clients")
                .description("Clients of the event stream that were too slow or stopped reading")
                .register(registry);
        FunctionCounter.builder("rensa.mining.hashes", node.miner, MinerThread::totalHashes)
                .description("Hashes tried")
                .register(registry);
        gauge(
                "rensa.writer.busy",
                "seconds",
                "How long the writer's current task has been running",
                () -> node.writer.busyMillis() / 1_000.0);
        registerChain();
        registerStore(node.store.storage);
        registerSync();
        registerMempool(node.logic.mempool);
        registerPeers(node.peers.transport);
        registerClock();
        registerQuorum();
        registerRules();
        registerMembers();
    }

    private void registerStore(RocksStorage storage) {
        FunctionCounter.builder("rensa.store.writes", storage, RocksStorage::writes)
                .description("Atomic writes to the ledger's store")
                .register(registry);
        FunctionCounter.builder("rensa.store.syncs", storage, RocksStorage::syncs)
                .description("Times that the ledger's store has waited for the disk")
                .register(registry);
    }

    private void registerMembers() {
        gauge(
                "rensa.members.broken",
                "1 while the file of members cannot be used, and the last good list is in force",
                () -> node.memberFile.flatMap(MemberFile::problem).isPresent() ? 1 : 0);
        gauge(
                "rensa.members.refused",
                "1 while this node has no peer, and is refused or voted out",
                () -> node.exclusion().isPresent() ? 1 : 0);
    }

    private void registerRules() {
        gauge(
                "rensa.rules.version",
                "Version of the rules at the tip",
                () -> chain.head().header().version());
        gauge(
                "rensa.rules.needed",
                "Version of the rules that this node must know to follow again; 0 while it follows",
                () -> RulesStatus.needed(chain).orElse(0));
        gauge(
                "rensa.rules.armed",
                "validators",
                "Validators that are armed for the next version of the rules",
                () -> node.logic
                        .quorum
                        .map(it -> it.rules().status().armed().size())
                        .orElse(0));
    }

    private void registerChain() {
        gauge(
                "rensa.chain.height",
                "Height of the canonical chain's tip",
                () -> chain.head().height());
        gauge(
                "rensa.chain.header.height",
                "Height of the best known header",
                () -> core.progress().headerHeight());
        gauge(
                "rensa.snapshot.base.height",
                "Height of the base, above which this node has all blocks; 0 if it has every block",
                () -> core.snapshot().baseHeight());
        gauge(
                "rensa.snapshot.chunks",
                "Progress of the snapshot import, in sixty-fourths of the accounts",
                () -> core.snapshot().chunksDone());
    }

    private void registerSync() {
        gauge(
                "rensa.sync.target.height",
                "Best height that a trustworthy peer has reported",
                () -> core.progress().targetHeight());
        gauge(
                "rensa.sync.transactions.per.second",
                "Transactions of the blocks that joined the chain during the last 20 s",
                () -> core.progress().transactionsPerSecond());
        gauge(
                "rensa.sync.remaining",
                "seconds",
                "Time until the node is caught up, at the speed of the last 20 s; -1 if unknown",
                () -> core.progress().remainingMillis().orElse(-1_000) / 1_000.0);
        gauge(
                "rensa.sync.checking",
                "bytes",
                "Bodies that were received and are not validated yet",
                core::checkingBytes);
    }

    private void registerMempool(Mempool mempool) {
        transactions("pending", () -> mempool.view().pending());
        transactions("queued", () -> mempool.view().queued());
        gauge(
                "rensa.mempool.bytes",
                "bytes",
                "Size of all pending transactions",
                () -> mempool.view().bytes());
        gauge("rensa.mempool.limit", "bytes", "The setting rensa.mempool.max-bytes", mempool.limits()::maxBytes);
        gauge(
                "rensa.mempool.minimum.fee",
                "mon",
                "Minimum fee at which the smallest transaction is accepted",
                () -> mempool.view().minimumFee().mon());
        gauge(
                "rensa.submissions.waiting",
                "transactions",
                "Submitted transactions that are not validated yet",
                node.submissions::waiting);
    }

    private void transactions(String state, Supplier<Number> count) {
        Gauge.builder("rensa.mempool.transactions", count)
                .tag("state", state)
                .baseUnit("transactions")
                .description("Transactions in the mempool")
                .register(registry);
    }

    private void registerPeers(PeerTransport transport) {
        gauge("rensa.peers", "Connected nodes", () -> transport.links().size());
        gauge(
                "rensa.peers.receiving",
                "bytes",
                "Size of the large messages from all peers that are being received or processed",
                transport::receivingBytes);
        gauge("rensa.peers.sending", "bytes", "Size of the send queues of all peers", transport::sendingBytes);
        gauge(
                "rensa.lab.faults",
                "Links that the lab disturbs",
                () -> node.peers.lab.map(lab -> lab.faults().size()).orElse(0));
        FunctionCounter.builder("rensa.peers.messages", transport.traffic(), Traffic::sentMessages)
                .description("Messages sent to other nodes")
                .register(registry);
        // The message types limit the number of series.
        for (String type : Traffic.types()) {
            traffic("sent", type, it -> it.sentBytes(type));
            traffic("received", type, it -> it.receivedBytes(type));
        }
    }

    private void traffic(String direction, String type, ToDoubleFunction<Traffic> sum) {
        FunctionCounter.builder("rensa.peers.traffic", node.peers.transport.traffic(), sum)
                .tag("direction", direction)
                .tag("type", type)
                .baseUnit("bytes")
                .description("Messages to and from other nodes")
                .register(registry);
    }

    private void registerClock() {
        gauge(
                "rensa.clock.offset",
                "seconds",
                "This node's clock minus the median of its peers' clocks; NaN while unknown",
                this::clockOffsetSeconds);
        gauge(
                "rensa.clock.blocked",
                "seconds",
                "Time until the next block is possible, when the newest blocks are dated ahead of this node's clock",
                () -> core.clock().blockedMillis() / 1_000.0);
    }

    private double clockOffsetSeconds() {
        OptionalLong offset = core.clock().offsetMillis();
        return offset.isPresent() ? offset.getAsLong() / 1_000.0 : Double.NaN;
    }

    private void registerQuorum() {
        gauge(
                "rensa.quorum.heartbeat.remaining",
                "seconds",
                "Time until an idle quorum network owes its next block; 0 on other networks",
                () -> millisUntilHeartbeat() / 1_000.0);
        flag("rensa.quorum.voting", "1 if this node is a validator that votes", ConsensusRole::isVoting);
        flag(
                "rensa.quorum.silent",
                "1 if this node is a validator and does not vote",
                role -> role.isValidator() && !role.isVoting());
        gauge(
                "rensa.quorum.standstill",
                "1 while no block becomes final although one should",
                () -> node.standstill().isPresent() ? 1 : 0);
        for (StandstillCode code : StandstillCode.values()) {
            Gauge.builder(
                            "rensa.quorum.standstill.cause",
                            () -> node.standstill()
                                            .filter(it -> it.hasCode(code))
                                            .isPresent()
                                    ? 1
                                    : 0)
                    .tag("code", code.code())
                    .description("1 for the code of this node's standstill")
                    .register(registry);
        }
        gauge(
                "rensa.quorum.evidence",
                "validators",
                "Validators that contradicted themselves",
                () -> node.logic.quorum.map(it -> it.evidence().size()).orElse(0));
    }

    private long millisUntilHeartbeat() {
        long ageMillis = node.logic.ledgerClock.millis() - chain.head().header().timestampMillis();
        return chain.genesis()
                .quorum()
                .map(rules -> Math.max(0, rules.heartbeatMillis() - ageMillis))
                .orElse(0L);
    }

    private void flag(String name, String description, Predicate<ConsensusRole> condition) {
        Optional<QuorumNode> quorum = node.logic.quorum;
        gauge(
                name,
                description,
                () -> quorum.map(QuorumNode::role).filter(condition).isPresent() ? 1 : 0);
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        gauge(name, null, description, value);
    }

    private void gauge(String name, @Nullable String unit, String description, Supplier<Number> value) {
        Gauge.builder(name, value).baseUnit(unit).description(description).register(registry);
    }
}
