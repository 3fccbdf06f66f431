package dev.rensa.node.snapshot;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.StateImport;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.snapshot.SnapshotProgress.State;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.state.BucketRoots;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Starts a node from the accounts at a checkpoint. It first downloads the headers and checks their work. It then
 * fetches the bucket roots, which must match the state root of a buried header. Finally it fetches the buckets from all
 * peers in parallel and checks each against its root before storing it. A slow or dishonest peer only costs time. The
 * accounts become the ledger after other peers have had time to show a better chain. Writer thread only, except for
 * {@link #progress} and {@link #isActive}.
 */
public final class SnapshotJoin {

    /**
     * A node starts at block 0 if it finds no peer with a long enough chain within this time. Some node has to be the
     * first, and the first peer may itself be catching up.
     */
    static final long CHOOSING_MILLIS = 10_000;

    /**
     * An import is undone if its peers deliver nothing for this long. That happens when all nodes with the state were
     * restarted. The next state may take two checkpoint intervals, or never come if no node mines.
     */
    static final long IMPORT_STALL_MILLIS = 300_000;

    private final Chain chain;
    private final StateImport imports;
    private final InstantSource clock;
    private final Timers timers;
    private final BackgroundWork work;
    private final PeerTips tips;
    private final ClaimedTipTimeout claims;
    private final PeerGracePeriod gracePeriod;
    private final Runnable whenOver;
    private final JoinTarget target;
    private final JoinRequests requests;
    private final ChunkPlan plan = new ChunkPlan();

    /** When the present phase began: choosing, or asking for a state. */
    private long beganMillis;

    /** The last time at which data was stored or no peer was connected. */
    private long progressMillis;

    private RootsRequest rootsRequest;
    /** Answers with roots that are being checked. Nobody is asked meanwhile. */
    private int openProofs;

    private volatile SnapshotProgress progress;

    /**
     * Prepares joining.
     *
     * @param wanted whether an empty store is to be filled from a snapshot; an import that has begun is resumed in any
     *     case
     * @param whenOver called once when joining is over, whether there is a new head or not
     */
    public SnapshotJoin(
            Chain chain,
            boolean wanted,
            InstantSource clock,
            Timers timers,
            BackgroundWork work,
            PeerTips tips,
            Runnable whenOver) {
        this.chain = chain;
        this.imports = chain.stateImport();
        this.clock = clock;
        this.timers = timers;
        this.work = work;
        this.tips = tips;
        this.gracePeriod = new PeerGracePeriod(clock);
        this.claims = new ClaimedTipTimeout(chain, tips, clock);
        this.whenOver = whenOver;
        this.target = new JoinTarget(chain);
        this.requests = new JoinRequests(clock, timers, this::release, this::goOn);
        this.beganMillis = clock.millis();
        this.progressMillis = beganMillis;
        this.rootsRequest = new RootsRequest(requests, beganMillis);
        this.progress = new SnapshotProgress(State.NONE, chain.baseHeight(), 0);
        if (imports.target().filter(target::resume).isPresent()) {
            plan.restart(imports.done());
            enter(State.CHUNKS);
        } else if (chain.awaitsState() || (wanted && chain.head().height() == 0)) {
            enter(State.CHOOSING);
        }
        chain.holdBodies(isActive());
    }

    /** Whether the node is joining or about to: no bodies are fetched and nothing is mined. From any thread. */
    public boolean isActive() {
        return progress.state() != State.NONE;
    }

    /** From any thread. */
    public SnapshotProgress progress() {
        return isActive() ? progress : new SnapshotProgress(State.NONE, chain.baseHeight(), 0);
    }

    /** The chain has begun at a checkpoint, and awaits a state. */
    public void baseMoved() {
        if (!isActive()) {
            enter(State.CHOOSING);
            chain.holdBodies(true);
        }
    }

    public void connected(PeerLink link) {
        gracePeriod.met(link, requests.haveNoPeers());
        requests.connected(link);
        goOn();
    }

    public void disconnected(NodeKey key) {
        requests.disconnected(key);
        goOn();
    }

    /** To be called every few seconds, and when headers have come. */
    public void goOn() {
        switch (progress.state()) {
            case NONE, INSTALLING, RETURNING -> {}
            case CHOOSING -> choose();
            case ROOTS -> askForRoots();
            case CHUNKS -> askForChunks();
        }
    }

    /** To be called every few seconds. */
    public void tick() {
        requests.letSilentPeersGo();
        claims.isBestHeaderHere();
        if (requests.haveNoPeers()) {
            progressMillis = clock.millis();
        }
        boolean asking = progress.state() == State.ROOTS || progress.state() == State.CHUNKS;
        if (asking
                && imports.isUnderWay()
                && !chain.awaitsState()
                && clock.millis() - progressMillis > IMPORT_STALL_MILLIS) {
            enter(State.RETURNING);
            goBack();
        }
        goOn();
    }

    private void choose() {
        boolean headersHere = claims.isBestHeaderHere();
        if (headersHere && !requests.haveNoPeers() && chain.installer().mayImport() && target.chooseOrKeep()) {
            beganMillis = clock.millis();
            rootsRequest = new RootsRequest(requests, beganMillis);
            enter(State.ROOTS);
            askForRoots();
        } else if (headersHere && clock.millis() - beganMillis > CHOOSING_MILLIS) {
            giveUp();
        }
    }

    /** Switches to a newer state when no peer has this one any more, or it left the best branch. */
    private boolean moveOn() {
        boolean useless =
                requests.cannotDeliver(target.hash()) || target.committedRoot().isEmpty();
        if (!useless || !target.choose()) {
            return false;
        }
        plan.stop();
        enter(State.ROOTS);
        return true;
    }

    private void askForRoots() {
        moveOn();
        if (openProofs > 0) {
            return;
        }
        if (!imports.isUnderWay() && rootsRequest.hasFailed(clock.millis())) {
            giveUp();
        } else {
            rootsRequest.send(target.hash(), clock.millis());
        }
    }

    private void askForChunks() {
        if (imports.isComplete() && mayInstall()) {
            enter(State.INSTALLING);
            prepare();
            return;
        }
        if (!imports.isComplete() || target.committedRoot().isEmpty()) {
            if (moveOn()) {
                askForRoots();
                return;
            }
        }
        boolean asked = true;
        while (asked) {
            asked = false;
            for (JoinPeer peer : requests.free(target.hash())) {
                asked |= askForChunk(peer);
            }
        }
    }

    private boolean askForChunk(JoinPeer peer) {
        Optional<ChunkPlan.Range> range = plan.next();
        if (range.isEmpty()) {
            return false;
        }
        ChunkPlan.Range next = range.get();
        boolean asked =
                requests.ask(peer, new Message.GetStateChunk(target.hash(), next.first(), next.count(), next.part()));
        if (asked) {
            plan.asked(next);
        }
        return asked;
    }

    /**
     * Gives other peers time to show a better chain. The work shown by the first peers is not enough, because blocks at
     * the easiest target take only seconds.
     */
    private boolean mayInstall() {
        return target.committedRoot().isPresent() && claims.isBestHeaderHere() && gracePeriod.isComplete();
    }

    /** Allows the requested data to be requested from another peer, unless a newer request already covers it. */
    private void release(Message request) {
        if (request instanceof Message.GetStateChunk chunk && target.is(chunk.block()) && !requests.include(request)) {
            plan.release(ChunkPlan.Range.of(chunk));
        }
    }

    public void received(PeerLink link, Message.StateRoots answer) {
        requests.answered(link, new Message.GetStateRoots(answer.block()))
                .ifPresent(peer -> rootsReceived(peer, answer));
    }

    private void rootsReceived(JoinPeer peer, Message.StateRoots answer) {
        if (answer.pages().isEmpty()) {
            requests.lacks(peer, answer.block());
            goOn();
            return;
        }
        Optional<Hash> root = target.is(answer.block()) ? target.committedRoot() : Optional.empty();
        if (progress.state() == State.ROOTS && root.isPresent()) {
            openProofs++;
            work.run(() -> {
                Optional<BucketRoots> proved = StateProofs.roots(answer.pages(), root.get());
                return () -> rootsProved(peer, answer.block(), proved);
            });
        }
    }

    private void rootsProved(JoinPeer peer, BlockHash block, Optional<BucketRoots> proved) {
        openProofs--;
        if (proved.isEmpty()) {
            refuted(peer, block, "the bucket roots do not match the state root");
        } else if (progress.state() == State.ROOTS
                && target.is(block)
                && chain.installer().mayImport()) {
            imports.begin(block, proved.get());
            progressMillis = clock.millis();
            plan.restart(imports.done());
            enter(State.CHUNKS);
        }
        goOn();
    }

    public void received(PeerLink link, Message.StateChunk answer) {
        Message.GetStateChunk asked = requests.oldest(link)
                .filter(request -> request instanceof Message.GetStateChunk)
                .map(Message.GetStateChunk.class::cast)
                .filter(open -> open.block().equals(answer.block()) && open.first() == answer.first())
                .orElseGet(() -> new Message.GetStateChunk(answer.block(), answer.first(), 1, answer.part()));
        requests.answered(link, asked).ifPresent(peer -> chunkReceived(peer, answer, asked));
    }

    private void chunkReceived(JoinPeer peer, Message.StateChunk answer, Message.GetStateChunk asked) {
        if (progress.state() != State.CHUNKS || !target.is(answer.block())) {
            return;
        }
        if (answer.buckets().isEmpty()) {
            release(asked);
            requests.lacks(peer, answer.block());
        } else if (answer.buckets().size() > asked.count() || answer.part() != asked.part()) {
            release(asked);
            requests.blame(peer, answer.block(), "the peer sent buckets that were not requested");
        } else if (!isWanted(answer)) {
            release(asked);
        } else {
            BucketRoots roots = imports.roots();
            List<Hash> before = plan.partRoots(asked.first());
            work.run(() -> {
                boolean proved = StateProofs.holds(answer, roots, before);
                return () -> chunkProved(peer, answer, asked, proved);
            });
        }
        goOn();
    }

    /**
     * A part is verified against the earlier parts. A late part that another peer has already delivered can be neither
     * verified nor penalised.
     */
    private boolean isWanted(Message.StateChunk answer) {
        return !answer.isPart() || plan.isNextPart(answer.first(), answer.part());
    }

    private void chunkProved(JoinPeer peer, Message.StateChunk answer, Message.GetStateChunk asked, boolean proved) {
        if (!proved) {
            refuted(peer, answer.block(), "the accounts do not match the bucket root");
        }
        if (progress.state() != State.CHUNKS || !target.is(answer.block())) {
            return;
        }
        release(asked);
        if (proved && isWanted(answer)) {
            plan.store(answer, imports);
            progressMillis = clock.millis();
            enter(State.CHUNKS);
        }
        goOn();
    }

    /**
     * Handles data that does not match the committing header. The header itself may be wrong, which a peer on another
     * branch cannot know.
     */
    private void refuted(JoinPeer peer, BlockHash block, String what) {
        if (tips.proven(peer.link().key()).filter(target::isCommittedToBelow).isPresent()) {
            requests.blame(peer, block, what);
        } else {
            requests.lacks(peer, block);
        }
    }

    private void prepare() {
        if (!mayInstall()) {
            // A better branch has appeared, or may appear. Data that both states share is kept.
            enter(State.CHUNKS);
        } else if (imports.prepare() && chain.installer().install()) {
            giveUp();
        } else {
            timers.after(0, this::prepare);
        }
    }

    /** Undoes an import for which no peer delivers data. */
    private void goBack() {
        if (chain.installer().undoImport()) {
            giveUp();
        } else {
            timers.after(0, this::goBack);
        }
    }

    /** From here on blocks are applied one after another, unless the node has no header to begin with. */
    private void giveUp() {
        if (chain.awaitsState()) {
            enter(State.CHOOSING);
            return;
        }
        enter(State.NONE);
        chain.holdBodies(false);
        whenOver.run();
    }

    private void enter(State state) {
        requests.progressed();
        progress = new SnapshotProgress(state, Math.max(target.height(), chain.baseHeight()), plan.chunksDone());
    }
}
