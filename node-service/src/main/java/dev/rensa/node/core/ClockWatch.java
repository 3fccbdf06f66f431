package dev.rensa.node.core;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.core.ClockReport.State;
import dev.rensa.node.peer.AddressGroups;
import dev.rensa.node.peer.link.PeerLink;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Compares this node's clock with those of its peers, and with the times of the newest blocks.
 *
 * <p>Each independent peer has one vote, and so has this node. The clock counts as wrong only if more than half of the
 * votes agree on the direction. A minority of peers therefore cannot make a node distrust its clock. A wrong clock is
 * reported only on its own machine, and the node with the median clock never reports one.
 *
 * <p>Writer thread only, except for the report.
 */
final class ClockWatch {

    /** How far ahead a block may be dated (R-H6): two clocks that differ by more refuse each other's blocks. */
    static final long TOLERANCE_MILLIS = Chain.MAX_FUTURE_MILLIS;

    private final Chain chain;
    private final InstantSource clock;
    private volatile ClockReport report = new ClockReport(State.UNKNOWN, OptionalLong.empty(), 0, 0);

    ClockWatch(Chain chain, InstantSource clock) {
        this.chain = chain;
        this.clock = clock;
    }

    /** From any thread. */
    ClockReport report() {
        return report;
    }

    /** Updates the report. Only the first peer of each location counts. */
    void update(Collection<PeerLink> links) {
        Set<String> heard = new HashSet<>();
        List<Long> offsets = links.stream()
                .filter(link -> link.clockAheadMillis().isPresent() && heard.add(placeOf(link)))
                .map(link -> -link.clockAheadMillis().orElse(0))
                .toList();
        // R-H6 does not apply to quorum networks.
        ClockReport ofPeers =
                evaluate(offsets, chain.genesis().quorum().isPresent() ? 0 : chain.blockedMillis(clock.millis()));
        report = ofPeers.isWrong() && isConfirmedByHead()
                ? new ClockReport(State.DIFFERS, ofPeers.offsetMillis(), ofPeers.peers(), ofPeers.blockedMillis())
                : ofPeers;
    }

    /**
     * Whether the newest final block is recent by this clock. Its time is signed by a quorum, whereas strangers could
     * make every node unready with their pings. The slack covers a malicious leader and the clocks of its voters.
     */
    private boolean isConfirmedByHead() {
        long slackMillis = 2 * AdjustedClock.WINDOW_MILLIS;
        long ageMillis = clock.millis() - chain.head().header().timestampMillis();
        return chain.genesis()
                .quorum()
                .filter(rules -> ageMillis >= -slackMillis && ageMillis <= rules.heartbeatMillis() + slackMillis)
                .isPresent();
    }

    /**
     * Groups peers by location, because keys and addresses in one network are free. Only local processes count
     * individually.
     */
    private static String placeOf(PeerLink link) {
        String host = link.info().remoteAddress().host();
        return AddressGroups.isLoopback(host) ? link.key().toString() : AddressGroups.ownerOf(host);
    }

    /**
     * Evaluates the offsets: this node's clock minus each independent peer's, in milliseconds.
     *
     * @param blockedMillis how long no block can follow the head
     */
    static ClockReport evaluate(List<Long> offsets, long blockedMillis) {
        if (offsets.isEmpty()) {
            return new ClockReport(State.UNKNOWN, OptionalLong.empty(), 0, blockedMillis);
        }
        List<Long> sorted = offsets.stream().sorted().toList();
        long lower = sorted.get((sorted.size() - 1) / 2);
        long upper = sorted.get(sorted.size() / 2);
        // For an even count, take the value closer to this clock, to avoid false alarms.
        long median = List.of(lower, upper).stream()
                .min(Comparator.comparingLong(Math::abs))
                .orElse(lower);
        return new ClockReport(state(offsets, median), OptionalLong.of(median), offsets.size(), blockedMillis);
    }

    private static State state(List<Long> offsets, long median) {
        if (Math.abs(median) <= TOLERANCE_MILLIS) {
            return State.AGREES;
        }
        boolean ahead = median > 0;
        long against = offsets.stream()
                .filter(offset -> ahead ? offset > TOLERANCE_MILLIS : offset < -TOLERANCE_MILLIS)
                .count();
        int voices = offsets.size() + 1;
        if (2 * against <= voices) {
            return State.DIFFERS;
        }
        return ahead ? State.AHEAD : State.BEHIND;
    }
}
