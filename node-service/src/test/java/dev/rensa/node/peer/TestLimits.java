package dev.rensa.node.peer;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.message.MessageLimits;

/** Variants of {@link PeerLimits} that only tests need. */
public final class TestLimits {

    /** A timeout that ends after every wait of a test, so it neither breaks nor satisfies one. */
    public static final int NEVER = 2 * Patience.MILLIS;

    private TestLimits() {}

    /** A copy with different time limits. */
    public static PeerLimits withTimes(
            PeerLimits limits, int newHandshakeTimeoutMillis, int newPingIntervalMillis, int newSilenceMillis) {
        return new PeerLimits(
                limits.maxPeers(),
                limits.maxOutbound(),
                limits.maxPerAddress(),
                limits.writeQueueBytes(),
                limits.inFlightMessages(),
                limits.inFlightBytes(),
                limits.receiveBytes(),
                limits.sendBytes(),
                limits.workPerSecond(),
                limits.connectTimeoutMillis(),
                newHandshakeTimeoutMillis,
                newPingIntervalMillis,
                newSilenceMillis,
                limits.banMillis());
    }

    static PeerLimits withShortestWriteQueue(PeerLimits limits) {
        return new PeerLimits(
                limits.maxPeers(),
                limits.maxOutbound(),
                limits.maxPerAddress(),
                MessageLimits.MAX_FRAME_BYTES + Integer.BYTES,
                limits.inFlightMessages(),
                limits.inFlightBytes(),
                limits.receiveBytes(),
                limits.sendBytes(),
                limits.workPerSecond(),
                limits.connectTimeoutMillis(),
                limits.handshakeTimeoutMillis(),
                limits.pingIntervalMillis(),
                limits.silenceMillis(),
                limits.banMillis());
    }

    /** A copy with different memory and work limits. */
    public static PeerLimits withBudgets(
            PeerLimits limits,
            int newInFlightMessages,
            long newInFlightBytes,
            long newReceiveBytes,
            long newSendBytes,
            int newWork) {
        return new PeerLimits(
                limits.maxPeers(),
                limits.maxOutbound(),
                limits.maxPerAddress(),
                limits.writeQueueBytes(),
                newInFlightMessages,
                newInFlightBytes,
                newReceiveBytes,
                newSendBytes,
                newWork,
                limits.connectTimeoutMillis(),
                limits.handshakeTimeoutMillis(),
                limits.pingIntervalMillis(),
                limits.silenceMillis(),
                limits.banMillis());
    }
}
