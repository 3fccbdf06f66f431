package dev.rensa.node.app;

import dev.rensa.node.api.EventStream;
import dev.rensa.node.api.NodeFacts;
import dev.rensa.node.app.miner.BlockMaker;
import dev.rensa.node.app.miner.MinerThread;
import dev.rensa.node.app.report.NodeCounters;
import dev.rensa.node.app.report.NodeEvents;
import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.app.settings.GenesisChoice;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.app.settings.NodeSettings;
import dev.rensa.node.app.thread.SubmissionQueue;
import dev.rensa.node.app.thread.WriterThread;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.discovery.AddressBook;
import dev.rensa.node.join.Invitations;
import dev.rensa.node.member.MemberFile;
import dev.rensa.node.member.MemberNames;
import dev.rensa.node.member.MemberReport;
import dev.rensa.node.member.MemberRule;
import dev.rensa.node.member.Membership;
import dev.rensa.node.member.Roster;
import dev.rensa.node.peer.NodeIdentity;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.quorum.QuorumNode;
import dev.rensa.node.sync.SyncProgress;
import dev.rensa.protocol.api.member.MembersView.MembershipView;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import io.quarkus.runtime.Quarkus;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Opens the parts of a node in order, starts them, and stops them in reverse order. */
final class RunningNode {

    /** Of the ten seconds that a stop may take, HTTP has two (quarkus.shutdown.timeout), and closing the store one. */
    private static final Duration STOP = Duration.ofMillis(6_500);

    private static final Duration LEAST_WRITER_STOP = Duration.ofSeconds(2);

    private static final Logger LOG = Logger.getLogger(RunningNode.class);

    final NodeFacts facts;
    final WriterThread writer = new WriterThread(this::endProcess);
    final OpenedChain store;
    final NodeLogic logic;
    final Optional<MemberFile> memberFile;
    final MemberNames names;
    final PeerNetwork peers;
    final MinerThread miner;
    final SubmissionQueue submissions;
    final MempoolPersistence savedMempool;

    private final Membership members;
    private final InstantSource clock;
    private final FirstCatchUp catchUp = new FirstCatchUp(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    private volatile Optional<StandstillView> writeFailure = Optional.empty();

    /**
     * Opens everything. Nothing listens or mines before {@link #start}.
     *
     * @throws CannotStartException with a message for the operator
     */
    RunningNode(
            NodeConfig config,
            String version,
            Vertx vertx,
            InstantSource clock,
            EventStream stream,
            NodeCounters counters) {
        Genesis genesis = GenesisChoice.of(config);
        NodeIdentity identity = NodeSettings.identity(config);
        PublicKey minerAccount = NodeSettings.minerAccount(config, genesis, identity);
        this.memberFile = NodeSettings.members(config);
        Supplier<MemberList> list = () -> memberFile.map(MemberFile::list).orElse(MemberList.EMPTY);
        this.facts = new NodeFacts(
                identity.nodeKey(),
                list.get()
                        .byKey(identity.nodeKey().key())
                        .map(MemberLine::name)
                        .or(config::name)
                        .orElse(defaultName(identity.nodeKey())),
                version,
                clock.millis());
        this.store = new OpenedChain(config, genesis, writer);
        Chain chain = store.chain;
        Supplier<Roster> roster =
                () -> store.consensus.map(votes -> Roster.of(votes.epochs())).orElse(Roster.NONE);
        this.names = new MemberNames(list, roster, config.dataDir());
        NodeEvents events = new NodeEvents(chain, stream, counters, names, clock);
        AddressBook book = AddressBook.open(config.dataDir(), clock);
        QuorumNode.Self self = new QuorumNode.Self(
                identity.nodeKey().key(),
                statement -> identity.vote(statement, chain.networkHash()),
                identity::sign,
                minerAccount,
                QuorumStart.armedRules(config.armRules(), genesis),
                config.lab().enabled());
        this.logic = new NodeLogic(config, store, writer, self, book, events, clock);
        this.members = new Membership(
                self.key(),
                memberFile,
                roster,
                names,
                () -> new MemberRule.Heights(
                        chain.head().height(),
                        chain.bestHeader().height(),
                        logic.core.progress().targetHeight() > chain.head().height() + 1));
        PeerEvents peerEvents = logic.peerEvents(
                new Invitations(chain, store.consensus, () -> memberFile.map(MemberFile::list)), writer);
        this.peers = new PeerNetwork(config, identity, facts, store, peerEvents, writer, book, members, vertx, clock);
        this.clock = clock;
        events.whenAddressesLearned(peers.search::learned);
        events.whenLinkEnded(peers.search::linkEnded);
        BlockMaker maker = new BlockMaker(writer, chain, logic.mempool, logic.core, this::progress, clock);
        this.miner = new MinerThread(maker, config.mining(), minerAccount);
        this.submissions = new SubmissionQueue(writer, logic.core::submit, logic.core::tryOut);
        this.savedMempool = new MempoolPersistence(
                new MempoolFile(config.dataDir(), Genesis.networkId(chain.networkHash())), logic, writer);
        // Last, because a state root that was requested while the chain was opened must find its listeners.
        writer.start();
    }

    private static String defaultName(NodeKey key) {
        return "node-" + key.toString().substring(0, 8);
    }

    void start() {
        LOG.infof(
                "Node %s of network %s (%s), height %d, key %s",
                facts.name(),
                store.chain.genesis().name(),
                store.chain.networkHash().toHex().substring(0, 12),
                store.chain.head().height(),
                facts.nodeKey());
        writer.execute(logic.core::start);
        logic.quorum.ifPresent(it -> writer.execute(it::start));
        members.start(peers.transport::links, peers.search::permissionsChanged);
        peers.start();
        savedMempool.restore();
        if (logic.quorum.isEmpty()) {
            miner.begin();
        }
    }

    /** Ends within a few seconds: the miner stops, peers are told, the mempool is saved, the store is closed. */
    void stop() {
        try {
            closeParts();
        } finally {
            // Other parts log errors about the same disk, and the last error must name the step.
            writeFailure.map(StandstillLog::line).ifPresent(LOG::error);
        }
    }

    private void closeParts() {
        long beganNanos = System.nanoTime();
        miner.close();
        members.close();
        peers.close();
        Duration left = STOP.minusNanos(System.nanoTime() - beganNanos);
        writer.stop(savedMempool::saveLast, left.compareTo(LEAST_WRITER_STOP) > 0 ? left : LEAST_WRITER_STOP);
        savedMempool.close();
        logic.close();
        if (writer.hasEnded()) {
            store.close();
        } else {
            // Closing the store under a thread that writes to it would bring the process down.
            LOG.error("The store was not closed because a writer task is still running. The written data is safe.");
        }
    }

    /**
     * The progress of synchronisation. A node that has not reached any known peer yet cannot determine it and is not
     * ready. Neither is one that lacks the blocks of its first peers.
     */
    SyncProgress progress() {
        // Each of these lags behind the one before, so a new peer is never missed in this order.
        boolean awaitsPeer = peers.search.awaitsFirstPeer();
        boolean isLinked = !peers.transport.links().isEmpty();
        int synchronised = logic.core.peers().size();
        SyncProgress progress = logic.core.progress();
        boolean isCatchingUp = catchUp.isAwaited(isLinked, synchronised, progress);
        boolean isAbandoned = logic.quorum.filter(it -> it.role().isAbandoned()).isPresent();
        return awaitsPeer || isCatchingUp || isAbandoned || exclusion().isPresent() ? progress.notReady() : progress;
    }

    MemberReport memberReport() {
        int port = peers.transport.listenPort();
        return members.report(
                MemberLine.isName(facts.name()) ? facts.name() : defaultName(facts.nodeKey()),
                peers.settings.advertisedHost().filter(_ -> port > 0).map(host -> new Endpoint(host, port)),
                peers.transport.links());
    }

    Optional<MembershipView> membership() {
        return memberReport()
                .membership(
                        peers.search.awaitsFirstPeer(),
                        peers.search::candidates,
                        memberFile.flatMap(MemberFile::problem));
    }

    /** Why the members do not admit this node. */
    Optional<String> exclusion() {
        // Submissions ask for the readiness, so the usual case must be cheap.
        return peers.transport.links().isEmpty() ? membership().map(MembershipView::message) : Optional.empty();
    }

    /** Why this node of a quorum network gets no final block. Log, API and metrics all read it here. */
    Optional<StandstillView> standstill() {
        if (writeFailure.isPresent()) {
            return writeFailure;
        }
        return logic.quorum
                .map(QuorumNode::role)
                .flatMap(role -> logic.core
                        .joinProblem()
                        .filter(_ -> !role.isAbandoned())
                        .or(role::standstill))
                .map(found -> peers.certificate()
                        .map(it -> it.explain(found, clock.instant()))
                        .orElse(found))
                .map(this::amongMembers);
    }

    /** A validator that does not permit this node is not down. */
    private StandstillView amongMembers(StandstillView found) {
        if (found.hasCode(StandstillCode.VALIDATORS_MISSING)) {
            Optional<String> exclusion = exclusion();
            if (exclusion.isPresent()) {
                return StandstillView.of(StandstillCode.VALIDATORS_MISSING, exclusion.get());
            }
            boolean isFollower =
                    logic.quorum.filter(it -> it.role().isValidator()).isEmpty();
            if (isFollower && memberFile.isPresent() && !peers.transport.links().isEmpty()) {
                return StandstillView.of(
                        StandstillCode.FOLLOWER_WAITING,
                        "This node is a reader, and gets no new block. The status of a validator says why.");
            }
        }
        return new StandstillView(found.code(), names.addTo(found.message()), found.command(), found.confirmation());
    }

    private void endProcess(Throwable cause) {
        String message = "The node is stopping because it cannot write. Confirmed data is on disk. Check the "
                + "disk, then restart the node. Cause: " + cause.getMessage();
        writeFailure = Optional.of(StandstillView.of(StandstillCode.CANNOT_WRITE, message));
        LOG.fatal(message, cause);
        Quarkus.asyncExit(1);
    }
}
