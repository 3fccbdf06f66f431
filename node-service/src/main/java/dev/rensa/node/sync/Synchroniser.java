package dev.rensa.node.sync;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.PendingRequest;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.work.Work;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Downloads all blocks that peers have and this node lacks, from one new block to a whole chain. Headers come first,
 * then bodies. Writer thread only, unless stated otherwise.
 */
public final class Synchroniser {

    private final Chain chain;
    private final InstantSource clock;
    private final Map<NodeKey, SyncPeer> peers = new LinkedHashMap<>();
    private final HeaderSync headers;
    private final BodySync bodies;
    private final BlockServer server;
    private final Readiness readiness;

    private final CatchUpSpeed speed = new CatchUpSpeed();

    private volatile long checkingBytes;
    private volatile SyncProgress progress;
    private volatile List<PeerTip> statuses = List.of();

    /**
     * Starts without peers.
     *
     * @param serving where peers' requests are answered
     * @param comingOtherwise blocks whose bodies arrive by another route and are not asked for meanwhile
     */
    public Synchroniser(
            Chain chain,
            InstantSource clock,
            Timers timers,
            BlockIntake intake,
            BackgroundWork serving,
            Predicate<BlockHash> comingOtherwise,
            SyncListener listener) {
        this.chain = chain;
        this.clock = clock;
        this.headers = new HeaderSync(chain, clock, timers, listener);
        this.bodies = new BodySync(chain, clock, timers, intake, comingOtherwise, listener, peers.values());
        this.server = new BlockServer(chain, timers, serving);
        this.readiness = new Readiness(chain.genesis().spacingMillis());
        this.progress = measure();
    }

    public void connected(PeerLink link) {
        SyncPeer peer = new SyncPeer(link, clock.millis());
        peers.put(link.key(), peer);
        headers.proveTip(peer);
        goOn();
    }

    public void disconnected(NodeKey key) {
        SyncPeer peer = peers.remove(key);
        if (peer != null) {
            headers.disconnected(peer);
            bodies.disconnected(peer);
            server.disconnected(key);
            goOn();
        }
    }

    /** A peer announced its tip. */
    public void announced(PeerLink link, BlockHeader header, Work work) {
        SyncPeer peer = peers.get(link.key());
        if (peer != null) {
            headers.announced(peer, header, work);
            goOn();
        }
    }

    public void received(PeerLink link, Message.Headers message) {
        SyncPeer peer = peers.get(link.key());
        if (peer != null) {
            if (!peer.dropsOutdatedAnswer()) {
                headers.received(peer, message.headers());
            }
            goOn();
        }
    }

    public void received(PeerLink link, Message.Bodies message) {
        SyncPeer peer = peers.get(link.key());
        if (peer != null) {
            bodies.received(peer, message.bodies());
            goOn();
        }
    }

    public void asked(PeerLink link, Message.GetHeaders request) {
        server.asked(link, request);
    }

    public void asked(PeerLink link, Message.GetBodies request) {
        server.asked(link, request);
    }

    public void asked(PeerLink link, Message.GetBlockTransactions request) {
        server.asked(link, request);
    }

    /** Blocks joined the canonical chain; {@link #headChanged} follows when the head has finished moving. */
    public void joined(List<Block> blocks) {
        long transactions =
                blocks.stream().mapToLong(block -> block.transactions().size()).sum();
        speed.note(clock.millis(), blocks.size(), transactions);
    }

    /** Bytes of bodies that were received and are not validated yet. From any thread. */
    public long checkingBytes() {
        return checkingBytes;
    }

    /** A stored block from this peer turned out to be invalid. */
    public void foundInvalid(NodeKey from, Rejection why) {
        SyncPeer peer = peers.get(from);
        if (peer != null) {
            peer.distrust();
            peer.link().penalise(100, why);
        }
    }

    /** The chain has begun at a checkpoint. */
    public void baseMoved() {
        peers.values().forEach(SyncPeer::forgetHeaders);
        goOn();
    }

    /** The head moved, for whatever reason. */
    public void headChanged() {
        updateProgress();
    }

    /** To be called every few seconds. Retries unsent and premature requests, and disconnects silent peers. */
    public void tick() {
        for (SyncPeer peer : List.copyOf(peers.values())) {
            PendingRequest.endIfSilent(peer.link(), peer.oldestRequestMillis(), clock.millis());
        }
        goOn();
    }

    /** Requests a body that is no longer expected by another route. */
    public void fetch() {
        goOn();
    }

    /** Whether a peer's tip is at most this many blocks of current work behind our head. */
    public boolean isNear(NodeKey key, long blocks) {
        SyncPeer peer = peers.get(key);
        ChainHead head = chain.head();
        return peer != null
                && Readiness.isWithin(new ChainHead(peer.tip(), head.header(), peer.work()), head.work(), blocks);
    }

    /** Whether a download of headers that began by this time still goes on at full speed. */
    public boolean isDownloadingSince(long millis) {
        return peers.values().stream().anyMatch(peer -> peer.downloadSinceMillis <= millis);
    }

    /** The tip of a peer, if its header is known here. */
    public Optional<BlockHash> provenTip(NodeKey key) {
        return Optional.ofNullable(peers.get(key))
                .map(SyncPeer::tip)
                .filter(tip -> chain.find(tip).isPresent());
    }

    /** From any thread. */
    public SyncProgress progress() {
        return progress;
    }

    /** Connected peers with their tips. From any thread. */
    public List<PeerTip> peers() {
        return statuses;
    }

    private void goOn() {
        peers.values().forEach(headers::ask);
        bodies.ask();
        updateProgress();
    }

    private void updateProgress() {
        checkingBytes = bodies.checkingBytes();
        progress = measure();
        statuses = peers.values().stream().map(SyncPeer::status).toList();
    }

    /**
     * The height that peers claim is shown as the target, but only headers whose work was checked make this node
     * unready. Otherwise any peer could stop its mining with a false claim.
     */
    private SyncProgress measure() {
        ChainHead head = chain.head();
        ChainHead bestHeader = chain.bestHeader();
        Work bestWork = head.work();
        long targetHeight = head.height();
        List<SyncPeer> trusted = new ArrayList<>(peers.values());
        trusted.removeIf(SyncPeer::isDistrusted);
        trusted.sort(Comparator.comparing(SyncPeer::work));
        if (!trusted.isEmpty() && trusted.getLast().work().compareTo(bestWork) > 0) {
            bestWork = trusted.getLast().work();
            targetHeight = Math.max(targetHeight, trusted.getLast().height());
        }
        SyncProgress.State state = SyncProgress.State.SYNCED;
        if (bestWork.compareTo(bestHeader.work()) > 0) {
            state = SyncProgress.State.HEADERS;
        } else if (bestWork.compareTo(head.work()) > 0) {
            state = SyncProgress.State.BODIES;
        }
        long now = clock.millis();
        boolean ready = readiness.update(head, bestHeader, chain.missing().first(), now);
        return new SyncProgress(
                state,
                head.height(),
                bestHeader.height(),
                targetHeight,
                Math.round(speed.transactionsPerSecond(now)),
                remainingMillis(targetHeight - head.height(), speed.blocksPerSecond(now)),
                ready && !chain.isBaseContested(),
                readiness.isWithheld());
    }

    private static OptionalLong remainingMillis(long blocks, double blocksPerSecond) {
        if (blocks <= 0) {
            return OptionalLong.of(0);
        }
        return blocksPerSecond > 0 ? OptionalLong.of((long) (blocks * 1_000 / blocksPerSecond)) : OptionalLong.empty();
    }
}
