package dev.rensa.node.gossip;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.link.WakeUps;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Announces each new canonical tip to all peers. Relay links get the compact block. Other peers, and those that already
 * have the block, get only the header. These 197 bytes confirm that a peer's block arrived and show this node's height.
 * A block is announced only after it is connected, because peers hold the sender responsible for it. Writer thread
 * only.
 */
public final class BlockAnnouncer {

    /** While catching up, the tip is announced at most this often. */
    static final long CATCHING_UP_MILLIS = 2_000;

    private final ChainView chain;
    private final TransactionRelay relay;
    private final RandomGenerator random;
    private final Timers timers;
    private final BooleanSupplier underWay;
    private final Map<NodeKey, PeerState> peers = new LinkedHashMap<>();
    private @Nullable CompactForm latest;
    private @Nullable Block lastJoined;
    private int joined;
    private boolean waiting;

    /** The last tips announced to and by a peer. */
    private static final class PeerState {
        private final PeerLink link;
        private BlockHash tip = BlockHash.ZERO;
        private BlockHash theirs;

        PeerState(PeerLink link) {
            this.link = link;
            this.theirs = link.info().tip();
        }
    }

    /**
     * Begins without peers.
     *
     * @param underWay whether the head is between two branches and may have less work than before; such a head is not
     *     announced
     */
    public BlockAnnouncer(
            ChainView chain, TransactionRelay relay, RandomGenerator random, Timers timers, BooleanSupplier underWay) {
        this.chain = chain;
        this.relay = relay;
        this.random = random;
        this.timers = timers;
        this.underWay = underWay;
    }

    /** Tells a new peer our tip: it may have moved since the handshake. */
    public void connected(PeerLink link) {
        PeerState state = new PeerState(link);
        peers.put(link.key(), state);
        announceTip(state, chain.head());
    }

    public void disconnected(NodeKey key) {
        peers.remove(key);
    }

    /** A peer announced its tip, in whatever form. */
    public void told(NodeKey key, BlockHash tip) {
        PeerState state = peers.get(key);
        if (state != null) {
            state.theirs = tip;
        }
    }

    /** A block joined the canonical chain; {@link #headChanged} follows. */
    public void joined(Block block) {
        joined++;
        lastJoined = block;
    }

    /**
     * The head changed. Where several blocks joined at once peers lack more than the last of them, and fetch bodies.
     *
     * @param catchingUp whether many more changes are to be expected
     */
    public void headChanged(boolean catchingUp) {
        ChainHead head = chain.head();
        Block block = lastJoined;
        boolean worthwhile = joined == 1 && !catchingUp && !peers.isEmpty();
        latest = worthwhile && block != null && block.hash().equals(head.hash())
                ? new CompactForm(block, head, random.nextLong(), relay)
                : null;
        joined = 0;
        lastJoined = null;
        if (!catchingUp) {
            announceToAll();
        } else if (!waiting) {
            waiting = true;
            timers.after(CATCHING_UP_MILLIS, () -> {
                waiting = false;
                announceToAll();
            });
        }
    }

    /** Announces the tip to the peers whose last announcement was delayed or could not be sent. */
    public void announceToAll() {
        ChainHead head = chain.head();
        WakeUps.together(() -> peers.values().forEach(state -> announce(state, head)));
    }

    private void announce(PeerState state, ChainHead head) {
        if (underWay.getAsBoolean()) {
            return;
        }
        CompactForm form = latest;
        RelayPeer relaying = relay.relaying(state.link.key());
        if (form == null
                || relaying == null
                || head.hash().equals(state.tip)
                || head.hash().equals(state.theirs)
                || !form.block().hash().equals(head.hash())) {
            announceTip(state, head);
        } else if (form.sendTo(relaying)) {
            state.tip = head.hash();
        }
    }

    private void announceTip(PeerState state, ChainHead head) {
        if (!underWay.getAsBoolean()
                && !head.hash().equals(state.tip)
                && state.link.send(new Message.AnnounceTip(head.header(), head.work()))) {
            state.tip = head.hash();
        }
    }
}
