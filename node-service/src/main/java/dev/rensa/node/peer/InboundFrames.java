package dev.rensa.node.peer;

import dev.rensa.node.peer.message.FrameBuffer;
import dev.rensa.node.peer.message.FrameGate;
import dev.rensa.node.peer.message.FrameType;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import io.vertx.core.Context;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the bytes from one peer into frames. Reading pauses while too much data of this peer is in flight, and
 * before a large frame while the shared budget is used up. Belongs to the connection's event loop.
 */
final class InboundFrames implements FrameGate {

    /** Frames up to this length do not use the shared budget. The in-flight message limit bounds them. */
    static final int SHORT_BYTES = 4_096;

    /** While other peers wait for memory, the slowest large frame in their way must arrive at this speed. */
    static final int MIN_BYTES_PER_SECOND = 256 * 1024;

    /** How long it may stall while others wait for that memory. */
    static final long CROWDED_GRACE_MILLIS = 2_000;

    /**
     * The maximum share of one peer in the budget. One address, and all unsolicited messages together, get twice that.
     */
    private static final int PEER_PART = 4;

    private static final int SHARED_PART = 2;

    /**
     * One peer's unsolicited messages get much less. Its requests can wait for as long as it reads slowly, and those of 64
     * peers must leave room for the others' announcements.
     */
    private static final int PEER_UNASKED_PART = 256;

    /** The owner of the quota for unsolicited messages. This quota leaves room for responses. */
    private static final Object UNASKED = new Object();

    private static final long NEVER = Long.MIN_VALUE;

    /** A complete frame. Call {@link #done} from any thread to release its memory when it is no longer needed. */
    static final class Incoming {
        private final byte[] payload;
        private final Runnable done;

        private Incoming(byte[] payload, Runnable done) {
            this.payload = payload;
            this.done = done;
        }

        FrameType type() {
            return FrameType.ofNumber(payload[0] & 0xff);
        }

        byte[] payload() {
            return payload;
        }

        void done() {
            done.run();
        }
    }

    private final NetSocket socket;
    private final Context context;
    private final InFlight inFlight;
    private final ReceiveBudget budget;
    private final PendingRequests requests;
    private final CloseReason closeReason;
    private final int maxBlockBytes;
    private final List<ReceiveBudget.Quota> asked;
    private final List<ReceiveBudget.Quota> unasked;

    /** All peers can hold an answer of this length, and the longest frame still finds room. */
    private final long harmlessBytes;

    private final LongSupplier nanoTime;
    private final Consumer<Incoming> sink;
    private final Consumer<Rejection> misbehaved;
    private final FrameBuffer frames = new FrameBuffer(this);

    private boolean open = true;

    /** Only the event loop changes it. */
    private volatile boolean paused;

    private ReceiveBudget.@Nullable Share share;

    /** Null unless the present frame is long enough to need a minimum speed. */
    private @Nullable FrameProgress progress;

    /** When a part of a long frame last arrived. */
    private volatile long deliveredNanos = NEVER;

    /**
     * Creates an instance; reading continues or pauses as {@link #append} finds it.
     *
     * @param sink takes whole frames in order
     * @param misbehaved called when the stream contains an invalid frame; nothing follows
     */
    InboundFrames(
            NetSocket socket,
            Context context,
            ConnectionScope scope,
            PendingRequests requests,
            CloseReason closeReason,
            Consumer<Incoming> sink,
            Consumer<Rejection> misbehaved) {
        PeerLimits limits = scope.limits();
        this.socket = socket;
        this.context = context;
        this.inFlight = new InFlight(limits.inFlightMessages(), limits.inFlightBytes());
        this.budget = scope.receiveBudget();
        this.requests = requests;
        this.closeReason = closeReason;
        this.maxBlockBytes = scope.config().maxBlockBytes();
        this.asked = quotas(scope, ConnectionScope.addressOf(socket).host());
        this.unasked = new ArrayList<>(asked);
        unasked.addFirst(new ReceiveBudget.Quota(new Object(), budget.maximumBytes() / PEER_UNASKED_PART));
        unasked.add(new ReceiveBudget.Quota(UNASKED, budget.maximumBytes() / SHARED_PART));
        long spareBytes = Math.min(
                budget.maximumBytes() / SHARED_PART,
                budget.maximumBytes() - FrameType.BODIES.maximumBytes(maxBlockBytes));
        this.harmlessBytes = spareBytes / Math.max(limits.maxPeers(), PeerLimits.DEFAULT.maxPeers());
        this.nanoTime = scope.nanoTime();
        this.sink = sink;
        this.misbehaved = misbehaved;
    }

    /** Loopback has no address quota, because all local processes share it. */
    private List<ReceiveBudget.Quota> quotas(ConnectionScope scope, String host) {
        long maximumBytes = scope.limits().receiveBytes();
        List<ReceiveBudget.Quota> quotas = new ArrayList<>();
        quotas.add(new ReceiveBudget.Quota(this, maximumBytes / PEER_PART));
        if (!AddressGroups.isLoopback(host)) {
            quotas.add(new ReceiveBudget.Quota(host, maximumBytes / SHARED_PART));
        }
        return quotas;
    }

    /** Allows frame types other than those of the handshake. */
    void endHandshake() {
        frames.endHandshake();
    }

    /** Whether reading is paused. The peer's silence is then meaningless. From any thread. */
    boolean isPaused() {
        return paused;
    }

    /**
     * Whether a large frame must make room. Only the time counts in which other peers wait for its memory. The slowest
     * frame goes first, because on a slow line every peer misses the minimum speed.
     */
    boolean isOverdue(long nowNanos) {
        return progress != null
                && !paused
                && progress.isOverdue(TimeUnit.NANOSECONDS.toMillis(nowNanos), frames.arrivedBytes());
    }

    /** From any thread. */
    long millisSinceDelivery() {
        long last = deliveredNanos;
        return last == NEVER ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - last);
    }

    /** Takes bytes of the stream. */
    void append(byte[] bytes) {
        if (isOpen()) {
            if (share != null) {
                deliveredNanos = nanoTime.getAsLong();
            }
            frames.append(bytes);
            drain();
        }
    }

    /** Stops accepting bytes. */
    void close() {
        open = false;
        if (share != null) {
            share.release();
            share = null;
        }
    }

    @Override
    public boolean begin(FrameType type, int length) {
        requests.require(type);
        int limit = type.maximumBytes(maxBlockBytes);
        if (length > limit) {
            throw new MalformedException(
                    RejectionReason.SIZE_LIMIT,
                    "a frame of type " + type + " declares " + length + " bytes; on this network its limit is "
                            + limit);
        }
        if (length > SHORT_BYTES) {
            if (share == null) {
                share = budget.ask(
                        length, type.isAnswer() ? asked : unasked, () -> context.runOnContext(_ -> resume()));
            }
            if (!share.isGranted()) {
                return false;
            }
            deliveredNanos = nanoTime.getAsLong();
            if (length > (type.isAnswer() ? harmlessBytes : harmlessBytes / SHARED_PART)) {
                progress = new FrameProgress(share, TimeUnit.NANOSECONDS.toMillis(deliveredNanos));
            } else {
                share.exempt();
            }
        }
        requests.answered(type);
        return true;
    }

    private void drain() {
        // The writer can make room at any time. A second look could leave whole frames unread until more bytes come.
        boolean hasRoom = inFlight.hasRoom();
        try {
            while (isOpen() && hasRoom) {
                byte[] payload = frames.next();
                if (payload == null) {
                    break;
                }
                hand(payload);
                hasRoom = inFlight.hasRoom();
            }
        } catch (MalformedException e) {
            misbehaved.accept(e.rejection());
            return;
        }
        if (!isOpen() || paused) {
            return;
        }
        if (!hasRoom) {
            pause();
            inFlight.whenDrained(() -> context.runOnContext(_ -> resume()));
        } else if (share != null && !share.isGranted()) {
            pause();
        }
    }

    private void hand(byte[] payload) {
        ReceiveBudget.Share held = share;
        if (held != null) {
            held.exempt();
        }
        progress = null;
        share = null;
        inFlight.add(payload.length);
        sink.accept(new Incoming(payload, () -> {
            inFlight.release(payload.length);
            if (held != null) {
                held.release();
            }
        }));
    }

    private boolean isOpen() {
        return open && !closeReason.hasBegun();
    }

    private void pause() {
        paused = true;
        socket.pause();
    }

    /** Also runs when reading is not paused: room may be granted between the request and the pause. */
    private void resume() {
        if (!isOpen()) {
            return;
        }
        boolean wasPaused = paused;
        paused = false;

        drain();
        if (isOpen() && wasPaused && !paused) {
            socket.resume();
        }
    }
}
