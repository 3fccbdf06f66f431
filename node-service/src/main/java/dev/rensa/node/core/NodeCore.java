package dev.rensa.node.core;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.chain.block.SignatureChecks;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.gossip.BlockAnnouncementTimes;
import dev.rensa.node.gossip.BlockAnnouncer;
import dev.rensa.node.gossip.CompactBlocks;
import dev.rensa.node.gossip.TransactionRelay;
import dev.rensa.node.joint.ProposalQueue;
import dev.rensa.node.mempool.Admission;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.mempool.TransactionIntake;
import dev.rensa.node.mempool.Trial;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.snapshot.BaseSearch;
import dev.rensa.node.snapshot.HistoryPolicy;
import dev.rensa.node.snapshot.PastDownload;
import dev.rensa.node.snapshot.PeerTips;
import dev.rensa.node.snapshot.Pruner;
import dev.rensa.node.snapshot.SnapshotJoin;
import dev.rensa.node.snapshot.SnapshotProgress;
import dev.rensa.node.snapshot.SnapshotServer;
import dev.rensa.node.sync.Lag;
import dev.rensa.node.sync.PeerTip;
import dev.rensa.node.sync.SyncProgress;
import dev.rensa.node.sync.Synchroniser;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * One node without sockets, disk, clock and threads. All methods belong to the writer thread, unless stated otherwise.
 *
 * <p>A {@link dev.rensa.node.chain.storage.StorageException} is propagated. Nothing may be called after it, and a new node must
 * be opened on the storage.
 */
public final class NodeCore implements PeerEvents {

    /** How often overdue answers, unsent announcements and premature blocks are checked. */
    public static final long TICK_MILLIS = 2_000;

    /** How often transactions that have waited too long are dropped. */
    public static final long EXPIRY_MILLIS = 60_000;

    /** How far a peer may lag and still get transaction announcements, and this node and still announce every tip. */
    private static final Lag NEAR = new Lag(10, 5_000);

    private final Chain chain;
    private final Mempool mempool;
    private final InstantSource clock;
    private final Timers timers;
    private final NodeListener listener;

    private final BlockPipeline pipeline;
    private final Synchroniser synchroniser;
    private final TransactionIntake intake;
    private final TransactionRelay relay;
    private final ProposalQueue proposals;
    private final CompactBlocks compact;
    private final BlockAnnouncer tips;
    private final BlockAnnouncementTimes announcementTimes;
    private final SnapshotServer snapshots;
    private final SnapshotJoin join;
    private final BaseSearch bases;
    private final Pruner pruner;
    private final PastDownload past;
    private final PeerExchange exchange;
    private final ClockWatch clockWatch;
    private final long nearBlocks;

    /** Tasks that wait for the snapshot join. They restore the saved mempool, once per process. */
    private final List<Runnable> afterJoining = new ArrayList<>();

    /**
     * Wires a node; {@link #start} begins its work.
     *
     * @param serving where peers' requests for blocks are answered
     * @param states where their requests for accounts are answered and received states are verified; separate because
     *     this work would delay blocks
     * @param mempool one that tells {@code listener} what happens in it
     * @param clock wall-clock time
     * @param proved whether this node dialled that address and met the node with that key; must not take long
     */
    public NodeCore(
            Chain chain,
            Mempool mempool,
            SignatureChecks checks,
            BackgroundWork serving,
            BackgroundWork states,
            InstantSource clock,
            RandomGenerator random,
            Timers timers,
            HistoryPolicy history,
            BiPredicate<PeerAddress, NodeKey> proved,
            NodeListener listener) {
        this.chain = chain;
        this.mempool = mempool;
        this.clock = clock;
        this.timers = timers;
        this.listener = listener;
        this.pipeline = new BlockPipeline(chain, mempool, checks, clock, follower());
        this.intake = new TransactionIntake(mempool, checks, clock);
        this.relay = new TransactionRelay(mempool, intake, clock, random, timers, listener);
        this.proposals = new ProposalQueue(chain, clock);
        this.compact = new CompactBlocks(chain, relay, timers, random, pipeline::offer, this::fetchBodies, listener);
        this.synchroniser =
                new Synchroniser(chain, clock, timers, pipeline, serving, compact::isComing, listener::branchRefused);
        this.tips = new BlockAnnouncer(chain, relay, random, timers, chain::waitsForStateRoot);
        this.announcementTimes = new BlockAnnouncementTimes(listener);
        this.snapshots = new SnapshotServer(chain, timers, states);
        this.join = new SnapshotJoin(chain, history.isSnapshot(), clock, timers, states, peerTips(), this::joined);
        this.bases = new BaseSearch(chain, history, clock, states, List.of(join::baseMoved, synchroniser::baseMoved));
        this.past = new PastDownload(chain, history, clock, timers, states);
        this.pruner = new Pruner(chain, history, clock, timers, snapshots);
        this.exchange = new PeerExchange(random, timers, clock, proved);
        this.nearBlocks = NEAR.blocksAt(chain.genesis().spacingMillis());
        this.clockWatch = new ClockWatch(chain, clock);
    }

    /** The consensus of a quorum network shares it. */
    public TransactionRelay relay() {
        return relay;
    }

    /** The open proposals of joint accounts. From any thread. */
    public ProposalQueue proposals() {
        return proposals;
    }

    /** Starts the periodic work. Call it once. */
    public void start() {
        timers.after(TICK_MILLIS, this::tick);
        timers.after(EXPIRY_MILLIS, this::expire);
        exchange.start();
        pipeline.start();
        pruner.start();
    }

    /**
     * Offers transactions that enter the network here.
     *
     * @param whenDone called once with one answer per transaction in the same order, within this call or later
     */
    public void submit(List<Transaction> transactions, Consumer<List<Admission>> whenDone) {
        Optional<Rejection> unable = Inability.of(chain);
        if (unable.isPresent()) {
            whenDone.accept(Collections.nCopies(transactions.size(), new Admission.Refused(unable.get())));
            return;
        }
        relay.submit(List.copyOf(transactions), whenDone);
    }

    /**
     * Validates a transaction as {@link #submit} would, without adding or announcing it.
     *
     * @param whenDone called once, within this call or later
     */
    public void tryOut(Transaction transaction, Consumer<Trial> whenDone) {
        Inability.of(chain)
                .ifPresentOrElse(
                        why -> whenDone.accept(Trial.of(new Admission.Refused(why))),
                        () -> intake.tryOut(transaction, whenDone));
    }

    /**
     * Offers a block that was found here; its transactions come from the mempool.
     *
     * @param whenDone called once, within this call
     */
    public void mined(Block block, Consumer<BlockOutcome> whenDone) {
        whenDone.accept(pipeline.accept(block, Optional.empty()));
    }

    /** The progress of synchronisation. From any thread. */
    public SyncProgress progress() {
        SyncProgress progress = synchroniser.progress();
        // The search for a trusted block stores no headers, so the synchroniser sees no gap meanwhile.
        boolean isBehind = join.isActive() || bases.isBehind() || progress.height() < chain.trustedHeight();
        return isBehind || clock().isWrong() || chain.needsNewerRules() ? progress.notReady() : progress;
    }

    /** The state of this node's clock. From any thread. */
    public ClockReport clock() {
        return clockWatch.report();
    }

    /**
     * Runs a task once the accounts match the chain: immediately, or after the snapshot join. Validation before that
     * would give wrong results.
     */
    public void whenJoined(Runnable task) {
        if (join.isActive()) {
            afterJoining.add(task);
        } else {
            task.run();
        }
    }

    /** The progress of the snapshot join. From any thread. */
    public SnapshotProgress snapshot() {
        return join.progress();
    }

    /** See {@link BaseSearch#problem}. From any thread. */
    public Optional<StandstillView> joinProblem() {
        return bases.problem();
    }

    /** That problem, or else {@link PastDownload#warning}. From any thread. */
    public Optional<String> historyProblem() {
        return joinProblem().map(StandstillView::message).or(past::warning);
    }

    /** Bytes of blocks that were received and are not validated yet. From any thread. */
    public long checkingBytes() {
        return synchroniser.checkingBytes();
    }

    public SnapshotServer snapshotServer() {
        return snapshots;
    }

    /** Connected peers with their last announced tips. From any thread. */
    public List<PeerTip> peers() {
        return synchroniser.peers();
    }

    @Override
    public void connected(PeerLink link) {
        listener.peerConnected(link);
        exchange.connected(link);
        exchange.claimed(link).ifPresent(address -> listener.addressesLearned(link.info(), List.of(address)));
        relay.connected(link);
        proposals.connected(link);
        tips.connected(link);
        bases.connected(link);
        past.connected(link);
        synchroniser.connected(link);
        join.connected(link);
        noteNearness(link);
    }

    @Override
    public void disconnected(PeerLink link, Rejection rejection) {
        exchange.disconnected(link.key());
        relay.disconnected(link.key());
        proposals.disconnected(link.key());
        tips.disconnected(link.key());
        compact.disconnected(link.key());
        synchroniser.disconnected(link.key());
        snapshots.disconnected(link.key());
        join.disconnected(link.key());
        bases.disconnected(link.key());
        past.disconnected(link.key());
        listener.peerDisconnected(link, rejection);
    }

    @Override
    public void received(PeerLink link, Message message) {
        switch (message) {
            case Message.AnnounceTip(var header, var work) -> {
                compact.tipAnnounced(link, header);
                tipAnnounced(link, header, work);
                join.goOn();
            }
            case Message.CompactBlock block ->
                compact.received(link, block, () -> tipAnnounced(link, block.header(), block.work()));
            case Message.GetBlockTransactions request -> synchroniser.asked(link, request);
            case Message.BlockTransactions answer -> compact.received(link, answer);
            case Message.GetHeaders request -> synchroniser.asked(link, request);
            case Message.Headers answer -> {
                synchroniser.received(link, answer);
                join.goOn();
            }
            case Message.GetBodies request -> synchroniser.asked(link, request);
            case Message.Bodies answer -> synchroniser.received(link, answer);
            case Message.AnnounceTransactions(var ids) -> relay.announced(link, ids);
            case Message.GetTransactions(var ids) -> relay.requested(link, ids);
            case Message.TransactionsGone(var ids) -> relay.gone(link, ids);
            case Message.WantRelay(boolean wanted) -> relay.wanted(link, wanted);
            case Message.Transactions(var transactions) -> {
                if (Inability.of(chain).isEmpty()) {
                    relay.received(link, transactions);
                }
            }
            case Message.PushedTransactions(var transactions) -> {
                if (Inability.of(chain).isEmpty()) {
                    relay.pushed(link, transactions);
                }
            }
            case Message.SharedProposal(var proposal) -> proposals.received(link, proposal);
            case Message.GetBase _, Message.GetPast _, Message.GetStateRoots _, Message.GetStateChunk _ ->
                snapshots.asked(link, message);
            case Message.Past answer -> past.received(link, answer);
            case Message.Base answer -> bases.received(link, answer);
            case Message.StateRoots answer -> join.received(link, answer);

            case Message.StateChunk answer -> join.received(link, answer);
            case Message.Peers(var addresses) ->
                listener.addressesLearned(link.info(), exchange.heard(link, addresses));
            case Message.Consensus _ ->
                link.penalise(
                        100,
                        new Rejection(RejectionReason.UNEXPECTED_MESSAGE, "received votes on a proof-of-work network"));
            case Message.GetInvitation _, Message.Invitation _, Message.GetGenesisPage _, Message.GenesisPage _ -> {
                // JoinServer takes these requests first, and a running node sends none.
            }
            case Message.Ping _, Message.Pong _, Message.Goodbye _ -> {
                // The transport answers these itself.
            }
        }
    }

    private void tipAnnounced(PeerLink link, BlockHeader header, Work work) {
        BlockHash hash = header.hash();
        tips.told(link.key(), hash);
        if (chain.find(hash).isEmpty()) {
            announcementTimes.seen(hash, clock.millis());
        }
        bases.announced(link, header.height());
        synchroniser.announced(link, header, work);
        noteNearness(link);
    }

    private void fetchBodies() {
        synchroniser.fetch();
    }

    private void noteNearness(PeerLink link) {
        if (synchroniser.isNear(link.key(), nearBlocks)) {
            relay.peerCaughtUp(link.key());
        }
    }

    private BlockPipeline.ChangeFollower follower() {
        return new BlockPipeline.ChangeFollower() {
            @Override
            public void onStep(ChainChange change, Optional<NodeKey> from) {
                mempool.chainChanged(change, clock.millis());
                listener.chainChanged(change, from);
                relay.chainChanged(change);
                proposals.chainChanged(change);
                synchroniser.joined(change.connected());
                for (Block block : change.connected()) {
                    tips.joined(block);
                    announcementTimes.connected(block.hash(), clock.millis());
                }
            }

            @Override
            public void arrived() {
                tips.headChanged(chain.bestHeader().height() - chain.head().height() > nearBlocks);
                synchroniser.headChanged();
            }

            @Override
            public void foundInvalid(NodeKey from, Rejection why) {
                synchroniser.foundInvalid(from, why);
            }
        };
    }

    private PeerTips peerTips() {
        return new PeerTips() {
            @Override
            public boolean areKnown() {
                return synchroniser.progress().state() != SyncProgress.State.HEADERS;
            }

            @Override
            public boolean isDownloadingSince(long millis) {
                return synchroniser.isDownloadingSince(millis);
            }

            @Override
            public Optional<BlockHash> proven(NodeKey peer) {
                return synchroniser.provenTip(peer);
            }
        };
    }

    private void tick() {
        timers.after(TICK_MILLIS, this::tick);
        clockWatch.update(synchroniser.peers().stream().map(PeerTip::link).toList());
        tips.announceToAll();
        mempool.tick(clock.millis());
        relay.tick();
        proposals.tick();
        synchroniser.tick();
        join.tick();
        bases.tick();
        past.tick();
    }

    /** Joining is over: blocks are fetched from here on, from a new head or from block 0. */
    private void joined() {
        if (chain.baseHeight() > 0) {
            mempool.baseInstalled(clock.millis());
            proposals.baseInstalled();
            listener.baseInstalled(chain.head());
            tips.headChanged(true);
            synchroniser.headChanged();
        }
        pipeline.goOn();
        synchroniser.tick();
        List<Runnable> waiting = List.copyOf(afterJoining);
        afterJoining.clear();
        waiting.forEach(Runnable::run);
    }

    private void expire() {
        timers.after(EXPIRY_MILLIS, this::expire);
        mempool.expire(clock.millis());
    }
}
