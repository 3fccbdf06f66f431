package dev.rensa.node.peer;

import dev.rensa.node.peer.link.LinkWatch;
import dev.rensa.node.peer.link.WakeUps;
import dev.rensa.node.peer.message.FrameType;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.NetSocketInternal;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The send queue of one peer. Its size is limited per peer and for all peers together. Thread-safe; frames of one
 * thread keep their order.
 */
final class OutgoingQueue {

    /** Frames up to this length are taken although the shared budget is used up: hellos, pings, goodbyes, tips. */
    private static final int SHORT_BYTES = 4_096;

    /** Longer frames are written in pieces of this length, so that the progress of a slow peer is visible. */
    private static final int PIECE_BYTES = 64 * 1024;

    private final LinkWatch watch;
    private final ChannelHandlerContext channel;
    private final long maximumBytes;
    private final SendBudget budget;
    private final Traffic traffic;
    private final LongSupplier nanoTime;

    /** Frames that the event loop has not taken yet. {@link #maximumBytes} bounds them. */
    private final Queue<Frame> unwritten = new ConcurrentLinkedQueue<>();

    /** One object, so that {@link WakeUps} recognises repeated requests. */
    private final Runnable writing = this::writeAll;

    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong sentBytes = new AtomicLong();

    /** When the peer last read something, or the queue began to fill. */
    private volatile long progressNanos;

    private record Frame(ByteBuffer bytes, Runnable afterwards) {}

    OutgoingQueue(
            NetSocket socket,
            long maximumBytes,
            SendBudget budget,
            Traffic traffic,
            LongSupplier nanoTime,
            LinkWatch watch) {
        this.watch = watch;
        this.channel = ((NetSocketInternal) socket).channelHandlerContext();
        this.budget = budget;
        this.traffic = traffic;
        this.maximumBytes = maximumBytes;
        this.nanoTime = nanoTime;
        this.progressNanos = nanoTime.getAsLong();
    }

    /**
     * Queues a frame.
     *
     * @return false if the queue is too full for it
     */
    boolean offer(byte[] frame) {
        return offer(frame, () -> {});
    }

    /** Queues a response. Responses have a lower total limit. */
    boolean offerAnswer(byte[] frame) {
        return (frame.length <= SHORT_BYTES || budget.hasRoomForAnswers()) && offer(frame);
    }

    /** The same; {@code afterwards} runs on the event loop once the frame is written or lost. */
    boolean offer(byte[] frame, Runnable afterwards) {
        if (frame.length > SHORT_BYTES && budget.isFull()) {
            return false;
        }
        long queued = queuedBytes.addAndGet(frame.length);
        if (queued > maximumBytes) {
            queuedBytes.addAndGet(-frame.length);
            return false;
        }
        budget.add(frame.length);
        if (queued == frame.length) {
            progressNanos = nanoTime.getAsLong();
        }
        watch.sent(FrameType.ofNumber(frame[Integer.BYTES] & 0xff), frame.length);
        unwritten.add(new Frame(ByteBuffer.wrap(frame), afterwards));
        if (channel.executor().inEventLoop()) {
            writeAll();
        } else {
            WakeUps.request(channel.executor(), writing);
        }
        return true;
    }

    /** Runs on the event loop. With one flush, short frames share a TLS record and a system call. */
    private void writeAll() {
        if (!unwritten.isEmpty()) {
            for (Frame next = unwritten.poll(); next != null; next = unwritten.poll()) {
                write(next.bytes().array(), next.afterwards());
            }
            channel.flush();
        }
    }

    private void write(byte[] frame, Runnable afterwards) {
        for (int from = 0; from < frame.length; from += PIECE_BYTES) {
            int bytes = Math.min(PIECE_BYTES, frame.length - from);
            boolean last = from + bytes == frame.length;
            channel.write(Unpooled.wrappedBuffer(frame, from, bytes)).addListener(written -> {
                ended(bytes, written.isSuccess());
                if (last && written.isSuccess()) {
                    traffic.sent(frame);
                }
                if (last) {
                    afterwards.run();
                }
            });
        }
    }

    private void ended(int bytes, boolean written) {
        queuedBytes.addAndGet(-bytes);
        budget.remove(bytes);
        if (written) {
            sentBytes.addAndGet(bytes);
            progressNanos = nanoTime.getAsLong();
        }
    }

    /**
     * Closes the socket and discards queued data. An orderly close would wait for that data, which the peer may never
     * read.
     */
    void abandon() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        // There is none once the socket is closed.
        if (first != null) {
            var _ = first.close();
        }
    }

    /** Whether a response may be built. Unread data must be within both the per-peer and the total limit. */
    boolean hasRoom() {
        return queuedBytes.get() <= maximumBytes / 4 && budget.hasRoomForAnswers();
    }

    /** Whether the unread data of all peers together blocks all responses. */
    boolean isCrowded() {
        return !budget.hasRoomForAnswers();
    }

    long queuedBytes() {
        return queuedBytes.get();
    }

    long sentBytes() {
        return sentBytes.get();
    }

    /** How long the peer has read nothing while data is queued; 0 if the queue is empty. */
    long stalledNanos(long nowNanos) {
        return queuedBytes.get() == 0 ? 0 : nowNanos - progressNanos;
    }
}
