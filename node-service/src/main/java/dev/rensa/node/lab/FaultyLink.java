package dev.rensa.node.lab;

import dev.rensa.node.peer.link.ForwardingLink;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A link that delays and drops messages. Messages keep their order, as on any connection.
 *
 * <p>TCP does not lose messages, so loss is simulated by not sending. Most dropped messages are refused as if the link
 * were full, and the node repeats the announcement, request or response later. Transaction requests are dropped
 * silently, and the node notices by a timeout. Other requests and responses cannot be dropped silently, because
 * responses are matched by their order.
 *
 * <p>Thread-safe.
 */
final class FaultyLink extends ForwardingLink {

    /** Bytes that one link holds back; a message that is longer is held alone. */
    static final long MAX_HELD_BYTES = 8L << 20;

    /** Small messages also use memory. */
    static final int MAX_HELD_MESSAGES = 8_192;

    /** Pause before a full link is tried again. */
    static final long RETRY_MILLIS = 50;

    private static final int PERCENT = 100;

    private record Held(Message message, long bytes, long dueMillis) {}

    private final InstantSource clock;
    private final Timers timers;
    private final LongFunction<RandomGenerator> randomness;
    private final HeldBytes allHeld;

    private final Deque<Held> held = new ArrayDeque<>();
    private LinkFault fault = LinkFault.NONE;
    private @Nullable RandomGenerator random;
    private long heldBytes;
    private boolean waking;
    private boolean gone;

    FaultyLink(
            PeerLink link,
            InstantSource clock,
            Timers timers,
            LongFunction<RandomGenerator> randomness,
            HeldBytes allHeld) {
        super(link);
        this.clock = clock;
        this.timers = timers;
        this.randomness = randomness;
        this.allHeld = allHeld;
    }

    /** Applies a new fault. Held messages are sent immediately if it has no delay. */
    synchronized void applyFault(LinkFault newFault) {
        fault = newFault;
        random = newFault.isNone() ? null : randomness.apply(newFault.seed() ^ key().hashCode());
        if (!newFault.delays()) {
            release(Long.MAX_VALUE);
        }
    }

    /** Drops the held messages after the connection has ended. */
    synchronized void end() {
        gone = true;
        held.clear();
        allHeld.release(heldBytes);
        heldBytes = 0;
    }

    @Override
    public synchronized boolean send(Message message) {
        RandomGenerator draws = random;
        if (draws != null && draws.nextInt(PERCENT) < fault.lossPercent()) {
            return message.mayBeLost();
        }
        if (held.isEmpty() && (draws == null || !fault.delays())) {
            return link.send(message);
        }
        return hold(message, draws);
    }

    private boolean hold(Message message, @Nullable RandomGenerator draws) {
        long bytes = MessageCodec.expectedBytes(message);
        boolean room = held.isEmpty() || (heldBytes + bytes <= MAX_HELD_BYTES && held.size() < MAX_HELD_MESSAGES);
        if (gone || !room || !allHeld.take(bytes)) {
            return false;
        }
        long jitter = draws == null ? 0 : draws.nextLong(fault.jitterMillis() + 1L);
        long due = clock.millis() + fault.delayMillis() + jitter;
        held.add(new Held(message, bytes, held.isEmpty() ? due : Math.max(due, held.getLast().dueMillis)));
        heldBytes += bytes;
        wake();
        return true;
    }

    /**
     * Sends the messages that are due. If the link is full they stay queued, because an accepted message must not be
     * lost.
     */
    private void release(long nowMillis) {
        while (!held.isEmpty() && held.element().dueMillis <= nowMillis && link.send(held.element().message)) {
            long bytes = held.remove().bytes;
            heldBytes -= bytes;
            allHeld.release(bytes);
        }
        wake();
    }

    private void wake() {
        if (!waking && !held.isEmpty()) {
            waking = true;
            // A clock that is set back must not hold messages for longer than any fault does.
            long wait = Math.min(held.element().dueMillis - clock.millis(), 2L * LinkFault.MAX_DELAY_MILLIS);
            timers.after(wait > 0 ? wait : RETRY_MILLIS, this::woken);
        }
    }

    private synchronized void woken() {
        waking = false;
        release(fault.delays() ? clock.millis() : Long.MAX_VALUE);
    }
}
