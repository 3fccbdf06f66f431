package dev.rensa.node.peer;

import dev.rensa.node.peer.message.MessageLimits;

/**
 * Limits of the transport. Not part of the protocol: each node may choose its own.
 *
 * @param maxPeers connections in both directions together
 * @param maxOutbound how many of these this node dials itself; the others are free for inbound connections
 * @param maxPerAddress inbound connections from one remote address; loopback, which all processes of a machine share,
 *     is exempt
 * @param writeQueueBytes size of one peer's send queue; must hold the largest frame
 * @param inFlightMessages received from one peer and not yet processed by the writer; reading pauses at this limit
 * @param inFlightBytes the same in bytes of frames; one frame may exceed it
 * @param receiveBytes frames of all peers together that are arriving or in flight; no further large frame is read at
 *     this limit
 * @param sendBytes total size of all send queues; requests wait at this limit
 * @param workPerSecond units of work ({@code WorkCost}) that one peer may cause; further messages wait
 * @param connectTimeoutMillis for TCP, and separately for resolving the name
 * @param handshakeTimeoutMillis from the open connection to its admission
 * @param pingIntervalMillis between two outgoing pings
 * @param silenceMillis time after which a peer that sends or reads nothing counts as dead
 * @param banMillis how long a misbehaving node key or remote address is refused
 */
public record PeerLimits(
        int maxPeers,
        int maxOutbound,
        int maxPerAddress,
        long writeQueueBytes,
        int inFlightMessages,
        long inFlightBytes,
        long receiveBytes,
        long sendBytes,
        int workPerSecond,
        int connectTimeoutMillis,
        int handshakeTimeoutMillis,
        int pingIntervalMillis,
        int silenceMillis,
        int banMillis) {

    private static final int MEBIBYTE = 1024 * 1024;

    /** The budgets hold a few of the largest frames of the usual networks, and fit into a small heap. */
    public static final PeerLimits DEFAULT = new PeerLimits(
            64,
            8,
            24,
            64L * MEBIBYTE,
            256,
            16L * MEBIBYTE,
            64L * MEBIBYTE,
            96L * MEBIBYTE,
            4_000,
            3_000,
            5_000,
            15_000,
            45_000,
            600_000);

    /**
     * Checks that the bounds make sense together.
     *
     * @throws IllegalArgumentException with a message that names the bound
     */
    public PeerLimits {
        require(maxPeers >= 1 && maxPeers <= 10_000, "maxPeers", "be in 1…10,000");
        require(maxOutbound >= 1 && maxOutbound <= maxPeers, "maxOutbound", "be in 1…maxPeers");
        require(maxPerAddress >= 1, "maxPerAddress", "be at least 1");
        requireFrame(writeQueueBytes, "writeQueueBytes");
        require(inFlightMessages >= 1, "inFlightMessages", "be at least 1");
        require(inFlightBytes >= 1, "inFlightBytes", "be at least 1");
        requireFrame(receiveBytes, "receiveBytes");
        requireFrame(sendBytes, "sendBytes");
        require(workPerSecond >= 1, "workPerSecond", "be at least 1");
        require(connectTimeoutMillis >= 1, "connectTimeoutMillis", "be at least 1");
        require(handshakeTimeoutMillis >= 1, "handshakeTimeoutMillis", "be at least 1");
        require(pingIntervalMillis >= 1, "pingIntervalMillis", "be at least 1");
        require(silenceMillis > pingIntervalMillis, "silenceMillis", "be longer than pingIntervalMillis");
        require(banMillis >= 0, "banMillis", "not be negative");
    }

    /**
     * Maximum number of inbound links. An eighth of all slots is reserved for outbound links, and at least one if there
     * are several.
     */
    public int maxInbound() {
        return maxPeers == 1 ? 1 : maxPeers - Math.max(1, maxPeers / 8);
    }

    /** A copy with different connection limits. */
    public PeerLimits withPeers(int newMaxPeers, int newMaxOutbound, int newMaxPerAddress) {
        return new PeerLimits(
                newMaxPeers,
                newMaxOutbound,
                newMaxPerAddress,
                writeQueueBytes,
                inFlightMessages,
                inFlightBytes,
                receiveBytes,
                sendBytes,
                workPerSecond,
                connectTimeoutMillis,
                handshakeTimeoutMillis,
                pingIntervalMillis,
                silenceMillis,
                banMillis);
    }

    private static void requireFrame(long bytes, String name) {
        require(
                bytes >= MessageLimits.MAX_FRAME_BYTES + Integer.BYTES,
                name,
                "hold the largest frame, " + MessageLimits.MAX_FRAME_BYTES + " bytes");
    }

    private static void require(boolean holds, String name, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(name + " must " + rule);
        }
    }
}
