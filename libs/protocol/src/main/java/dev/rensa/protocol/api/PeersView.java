package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The connected peers, and the other known addresses with the reason why they are not connected.
 *
 * @param maxPeers the limit on connections
 * @param peers all of them
 * @param candidateCount all addresses that discovery knows; {@code candidates} is a page of them
 */
public record PeersView(int maxPeers, List<PeerView> peers, int candidateCount, List<CandidateView> candidates) {

    /**
     * A connected node.
     *
     * @param nodeKey its identity: a public key in hexadecimal; addresses can change
     * @param name what it calls itself, which proves nothing
     * @param address where the connection leads, host:port
     * @param direction {@code inbound} or {@code outbound}
     * @param work its cumulative work, a decimal number
     * @param latencyMillis last round trip, absent before the first
     * @param encrypted always true, because every link uses TLS
     * @param foundBy the sources that have found it, named as in {@link CandidateView}; empty if it has connected to this
     *     node and no source has found it
     * @param member its name in this node's list of members; absent if it is not listed
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PeerView(
            String nodeKey,
            String name,
            String address,
            String direction,
            long connectedSinceMillis,
            long height,
            String tip,
            String work,
            @Nullable Double latencyMillis,
            long bytesIn,
            long bytesOut,
            int score,
            boolean encrypted,
            List<String> foundBy,
            @Nullable String member) {

        /** A peer that no list of members names. */
        public PeerView(
                String nodeKey,
                String name,
                String address,
                String direction,
                long connectedSinceMillis,
                long height,
                String tip,
                String work,
                @Nullable Double latencyMillis,
                long bytesIn,
                long bytesOut,
                int score,
                boolean encrypted,
                List<String> foundBy) {
            this(
                    nodeKey,
                    name,
                    address,
                    direction,
                    connectedSinceMillis,
                    height,
                    tip,
                    work,
                    latencyMillis,
                    bytesIn,
                    bytesOut,
                    score,
                    encrypted,
                    foundBy,
                    null);
        }
    }

    /**
     * An address that discovery found.
     *
     * @param source {@code probe}, {@code dns}, {@code static}, {@code members}, {@code multicast},
     *     {@code exchange} or {@code remembered}
     * @param state {@code connected}, {@code connecting} or {@code refused}
     * @param code reason code why it is not a peer
     * @param nextAttemptMillis earliest time of the next attempt; absent if it may be dialled any time
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record CandidateView(
            String address,
            String source,
            String state,
            @Nullable String nodeKey,
            @Nullable String code,
            @Nullable String detail,
            @Nullable Long lastAttemptMillis,
            @Nullable Long nextAttemptMillis) {}
}
