package dev.rensa.node.peer;

import dev.rensa.node.peer.link.LinkWatch;
import dev.rensa.node.peer.message.Message;
import dev.rensa.service.limit.TokenBucket;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Handles the pings of one connection. It decides when to send and answer them, measures the latency and the peer's
 * clock, and detects a dead peer. Belongs to the connection's event loop; only the latency and the peer's time may be
 * read elsewhere.
 */
final class Heartbeat {

    /** At most one ping in this time is answered, so that a flood of pings does not become a flood of pongs. */
    private static final long MIN_ANSWER_NANOS = 100_000_000;

    /** Pings and pongs bypass the limits of other messages. Many can arrive at once after reading was paused. */
    private static final int MAX_BEATS_PER_SECOND = 100;

    private static final int MAX_BEATS_AT_ONCE = 1_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** With a higher latency, a ping is too imprecise to measure the peer's clock. */
    private static final double MAX_CLOCK_LATENCY_MILLIS = 2_000;

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final PeerClock peerClock = new PeerClock();
    private final TokenBucket beats;
    private final long intervalNanos;
    private final long silenceNanos;
    private long lastHeardNanos;
    private long lastSentNanos;
    private long lastAnsweredNanos;
    private long token;
    private volatile double latencyMillis = -1;

    Heartbeat(PeerLimits limits, InstantSource clock, LongSupplier nanoTime) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        long now = nanoTime.getAsLong();
        this.beats = new TokenBucket(MAX_BEATS_AT_ONCE, now);
        this.intervalNanos = limits.pingIntervalMillis() * NANOS_PER_MILLI;
        this.silenceNanos = limits.silenceMillis() * NANOS_PER_MILLI;
        this.lastHeardNanos = now;
        this.lastSentNanos = now - intervalNanos;
        this.lastAnsweredNanos = now - MIN_ANSWER_NANOS;
    }

    /** How often to run the checks below: a few times per interval. */
    static long checkMillis(PeerLimits limits) {
        return Math.clamp(limits.pingIntervalMillis() / 3, 1, LinkWatch.CHECK_MILLIS);
    }

    /** Bytes came in, or none could because reading was paused. */
    void heard() {
        lastHeardNanos = nanoTime.getAsLong();
    }

    /** The ping to send now, if its interval has passed. */
    Optional<Message.Ping> due() {
        long now = nanoTime.getAsLong();
        if (now - lastSentNanos < intervalNanos) {
            return Optional.empty();
        }
        lastSentNanos = now;
        token = PeerClock.token(clock.millis());
        return Optional.of(new Message.Ping(token));
    }

    /** Counts a ping or a pong. Returns false if there are too many. */
    boolean allowsBeat() {
        return beats.take(1, MAX_BEATS_PER_SECOND, MAX_BEATS_AT_ONCE, nanoTime.getAsLong());
    }

    /** The answer to a ping, unless they come too fast. */
    Optional<Message.Pong> answer(Message.Ping ping) {
        peerClock.heard(ping.token(), clock.millis());
        long now = nanoTime.getAsLong();
        if (now - lastAnsweredNanos < MIN_ANSWER_NANOS) {
            return Optional.empty();
        }
        lastAnsweredNanos = now;
        return Optional.of(new Message.Pong(ping.token()));
    }

    void answered(Message.Pong pong) {
        if (pong.token() == token) {
            latencyMillis = (nanoTime.getAsLong() - lastSentNanos) / (double) NANOS_PER_MILLI;
        }
    }

    /** Whether the peer has been silent for too long. */
    boolean isSilent() {
        return nanoTime.getAsLong() - lastHeardNanos > silenceNanos;
    }

    /** Whether a send queue that is stalled for this long means that the peer has stopped reading. */
    boolean isStalled(long stalledNanos) {
        return stalledNanos > silenceNanos;
    }

    /**
     * Milliseconds by which the peer's clock is ahead of this node's; empty if it sends no time or the latency is too
     * high.
     */
    OptionalLong clockAheadMillis() {
        double latency = latencyMillis;
        return latency < 0 || latency > MAX_CLOCK_LATENCY_MILLIS ? OptionalLong.empty() : peerClock.aheadMillis();
    }

    /** Milliseconds of the last round trip, empty before the first. */
    OptionalDouble latencyMillis() {
        double latency = latencyMillis;
        return latency < 0 ? OptionalDouble.empty() : OptionalDouble.of(latency);
    }
}
