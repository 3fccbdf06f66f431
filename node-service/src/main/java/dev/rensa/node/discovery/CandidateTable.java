package dev.rensa.node.discovery;

import dev.rensa.node.peer.DialOutcome;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * All recently discovered addresses and their connection states. Thread-safe.
 *
 * <p>An address is dialled again:
 *
 * <ul>
 *   <li>at the next run, if it did not respond and comes from the operator's sources, so that a starting node is found
 *       quickly;
 *   <li>with a growing backoff of up to {@link #MAX_PAUSE_MILLIS} plus up to 25% jitter, if it refused the connection
 *       (which rarely changes) or was only reported by other nodes;
 *   <li>after an hour, if it belongs to this node;
 *   <li>occasionally, if its node is connected at another address, because addresses change owners.
 * </ul>
 */
final class CandidateTable {

    /** When the table is full, the least recently reported address is evicted, starting with those from other nodes. */
    static final int MAX_CANDIDATES = 4_096;

    static final long MAX_PAUSE_MILLIS = 300_000;
    static final long SELF_PAUSE_MILLIS = 3_600_000;

    /** An address that no source has named for so long is forgotten. */
    static final long FORGET_MILLIS = 600_000;

    /** The sources whose addresses come from other nodes or may be outdated. */
    private static final Set<String> UNSURE = Set.of("exchange", "remembered");

    private static final Set<RejectionReason> SILENCE =
            Set.of(RejectionReason.UNREACHABLE, RejectionReason.TIMED_OUT, RejectionReason.SHUTTING_DOWN);

    private final long intervalMillis;
    private final RandomGenerator random;
    /** Least recently reported first. */
    private final Map<PeerAddress, Entry> entries = new LinkedHashMap<>();

    /** The entries that come only from other nodes or the address book, in the same order. */
    private final Set<PeerAddress> unsure = new LinkedHashSet<>();

    /** All of the operator's sources that have named an entry. */
    private final Map<PeerAddress, Set<String>> namedBy = new HashMap<>();

    private record Entry(
            String source,
            long lastSeenMillis,
            boolean dialing,
            Optional<NodeKey> nodeKey,
            Optional<Rejection> rejection,
            OptionalLong lastAttemptMillis,
            int refusals,
            long nextAttemptMillis) {

        static Entry fresh(String source, long nowMillis) {
            return new Entry(
                    source, nowMillis, false, Optional.empty(), Optional.empty(), OptionalLong.empty(), 0, nowMillis);
        }

        Entry seen(String by, long nowMillis) {
            // An address from the operator's sources counts as theirs, even if another source reported it first.
            String better = UNSURE.contains(source) ? by : source;
            long next = isConfirmedBy(by) ? nowMillis : nextAttemptMillis;
            return new Entry(better, nowMillis, dialing, nodeKey, rejection, lastAttemptMillis, refusals, next);
        }

        /** Whether a report of that source ends the backoff, because the operator's addresses have none for silence. */
        boolean isConfirmedBy(String by) {
            return UNSURE.contains(source)
                    && !UNSURE.contains(by)
                    && rejection
                            .map(Rejection::reason)
                            .filter(SILENCE::contains)
                            .isPresent();
        }

        Entry dialled(long nowMillis) {
            return new Entry(
                    source,
                    lastSeenMillis,
                    true,
                    nodeKey,
                    rejection,
                    OptionalLong.of(nowMillis),
                    refusals,
                    nextAttemptMillis);
        }

        Entry canSkip() {
            return new Entry(
                    source, lastSeenMillis, false, nodeKey, rejection, lastAttemptMillis, refusals, nextAttemptMillis);
        }

        Entry known(NodeKey key) {
            return new Entry(
                    source,
                    lastSeenMillis,
                    false,
                    Optional.of(key),
                    Optional.empty(),
                    lastAttemptMillis,
                    0,
                    lastAttemptMillis.orElse(lastSeenMillis));
        }

        Entry refused(Rejection why, Optional<NodeKey> key, int newRefusals, long newNextAttemptMillis) {
            return new Entry(
                    source,
                    lastSeenMillis,
                    false,
                    key,
                    Optional.of(why),
                    lastAttemptMillis,
                    newRefusals,
                    newNextAttemptMillis);
        }
    }

    CandidateTable(long intervalMillis, RandomGenerator random) {
        this.intervalMillis = intervalMillis;
        this.random = random;
    }

    /** A source named the address. */
    synchronized void found(PeerAddress address, String source, long nowMillis) {
        Entry present = entries.remove(address);
        unsure.remove(address);
        if (present != null) {
            put(address, present.seen(source, nowMillis));
        } else if (entries.size() < MAX_CANDIDATES || makesRoomFor(source)) {
            put(address, Entry.fresh(source, nowMillis));
        }
        if (!UNSURE.contains(source)) {
            namedBy.computeIfAbsent(address, _ -> new TreeSet<>()).add(source);
        }
    }

    private void put(PeerAddress address, Entry entry) {
        entries.put(address, entry);
        if (UNSURE.contains(entry.source())) {
            unsure.add(address);
        }
    }

    /** Tries to evict one address. An address from the operator is never evicted for one from other nodes. */
    private boolean makesRoomFor(String source) {
        if (unsure.isEmpty() && UNSURE.contains(source)) {
            return false;
        }
        PeerAddress oldest =
                (unsure.isEmpty() ? entries.keySet() : unsure).iterator().next();
        entries.remove(oldest);
        unsure.remove(oldest);
        namedBy.remove(oldest);
        return true;
    }

    /** Whether one of the operator's sources has named the address. */
    synchronized boolean isOfOperator(PeerAddress address) {
        return entries.containsKey(address) && !unsure.contains(address);
    }

    /**
     * Whether the source can omit the address, because it is connected or in backoff. Each of the operator's sources
     * names a connected address once, so that {@link #sourcesOfPeers} does not depend on which node was faster.
     */
    synchronized boolean canSkip(PeerAddress address, String source, Connected connected, long nowMillis) {
        Entry entry = entries.get(address);
        boolean isLinked = connected.byAddress().containsKey(address);
        boolean isNewSource = !UNSURE.contains(source)
                && !namedBy.getOrDefault(address, Set.of()).contains(source);
        if (isNewSource && (isLinked || (entry != null && isConnected(address, entry, connected)))) {
            return false;
        }
        return isLinked
                || (entry != null && !entry.isConfirmedBy(source) && !isDue(address, entry, connected, nowMillis));
    }

    /**
     * Records the connected peers and returns the addresses that may be dialled now. Additional addresses of connected
     * nodes are listed separately.
     */
    synchronized Due due(Connected connected, long nowMillis) {
        List<DialOrder.Due> open = new ArrayList<>();
        List<PeerAddress> further = new ArrayList<>();
        for (Map.Entry<PeerAddress, Entry> each : entries.entrySet()) {
            PeerAddress address = each.getKey();
            Entry entry = each.getValue();
            NodeKey reached = connected.byAddress().get(address);
            if (reached != null) {
                each.setValue(entry.known(reached).seen(entry.source(), nowMillis));
            } else if (isDue(address, entry, connected, nowMillis)) {
                if (isConnected(address, entry, connected)) {
                    further.add(address);
                } else {
                    open.add(new DialOrder.Due(address, entry.source().equals("exchange")));
                }
            }
        }
        return new Due(open, further);
    }

    /**
     * The addresses that may be dialled.
     *
     * @param open addresses whose nodes are not connected
     * @param further addresses that led to nodes which are connected by another one
     */
    record Due(List<DialOrder.Due> open, List<PeerAddress> further) {}

    synchronized void dialBegins(PeerAddress address, long nowMillis) {
        entries.computeIfPresent(address, (_, entry) -> entry.dialled(nowMillis));
    }

    /** Makes an address that did not respond due at the next periodic run. */
    synchronized void shortenPauseAfterSilence(PeerAddress address) {
        entries.computeIfPresent(address, (_, entry) -> {
            long next = Math.min(
                    entry.nextAttemptMillis(), entry.lastAttemptMillis().orElse(0) + intervalMillis / 2);
            return entry.rejection()
                    .filter(why -> !entry.dialing() && SILENCE.contains(why.reason()))
                    .map(why -> entry.refused(why, entry.nodeKey(), 0, next))
                    .orElse(entry);
        });
    }

    /** The dial has ended without an outcome. */
    synchronized void dialAbandoned(PeerAddress address) {
        entries.computeIfPresent(address, (_, entry) -> entry.canSkip());
    }

    synchronized void dialEnded(PeerAddress address, DialOutcome outcome, long nowMillis) {
        Entry entry = entries.get(address);
        if (entry == null) {
            return;
        }
        entries.put(
                address,
                switch (outcome) {
                    case DialOutcome.Connected(NodeKey key) -> entry.known(key);
                    case DialOutcome.Refused(Rejection why, Optional<NodeKey> key) ->
                        why.reason() == RejectionReason.ALREADY_CONNECTED && key.isPresent()
                                ? entry.known(key.get())
                                : refused(entry, why, key, nowMillis);
                });
    }

    private Entry refused(Entry entry, Rejection why, Optional<NodeKey> key, long nowMillis) {
        return switch (why.reason()) {
            case UNREACHABLE, TIMED_OUT, SHUTTING_DOWN, ALREADY_CONNECTED ->
                UNSURE.contains(entry.source())
                        ? backingOff(entry, why, key, nowMillis)
                        : entry.refused(why, key, 0, nowMillis);
            // A healed link should reconnect immediately.
            case CUT_BY_LAB -> entry.refused(why, key, 0, nowMillis);
            // Only a list of members refuses after the proof, and it can change at any time.
            case NODE_KEY_NOT_ALLOWED ->
                key.isPresent() && !UNSURE.contains(entry.source())
                        ? entry.refused(why, key, 0, nowMillis)
                        : backingOff(entry, why, key, nowMillis);
            case SELF_CONNECTION -> entry.refused(why, key, 0, nowMillis + SELF_PAUSE_MILLIS);
            default -> backingOff(entry, why, key, nowMillis);
        };
    }

    /** Ends the backoff of the addresses at which one side did not permit the other. */
    synchronized void retryUnpermitted(long nowMillis) {
        retry(_ -> true, Set.of(RejectionReason.NODE_KEY_NOT_ALLOWED), nowMillis);
    }

    /** Ends the backoff of these addresses, if they did not respond. */
    synchronized void retrySilent(Predicate<PeerAddress> chosen, long nowMillis) {
        retry(chosen, SILENCE, nowMillis);
    }

    private void retry(Predicate<PeerAddress> chosen, Set<RejectionReason> reasons, long nowMillis) {
        entries.replaceAll((address, entry) -> entry.rejection()
                .filter(why -> reasons.contains(why.reason()) && !entry.dialing() && chosen.test(address))
                .map(why -> entry.refused(why, entry.nodeKey(), 0, nowMillis))
                .orElse(entry));
    }

    /** Jitter keeps nodes that were refused together from retrying together. */
    private Entry backingOff(Entry entry, Rejection why, Optional<NodeKey> key, long nowMillis) {
        int refusals = entry.refusals() + 1;
        int doublings = Math.min(refusals - 1, 30);
        long pause = Math.min(MAX_PAUSE_MILLIS, intervalMillis << doublings);
        return entry.refused(why, key, refusals, nowMillis + pause + random.nextLong(pause / 4 + 1));
    }

    /** Drops addresses that no source reports any more, unless their backoff must be kept. */
    synchronized void endRun(Connected connected, long nowMillis) {
        entries.entrySet()
                .removeIf(each -> nowMillis - each.getValue().lastSeenMillis() > FORGET_MILLIS
                        && nowMillis >= each.getValue().nextAttemptMillis()
                        && !isConnected(each.getKey(), each.getValue(), connected));
        unsure.retainAll(entries.keySet());
        namedBy.keySet().retainAll(entries.keySet());
    }

    /** Peers and the book soon know every node, so they count only where none of the operator's sources has found it. */
    synchronized Map<NodeKey, List<String>> sourcesOfPeers(Connected connected) {
        Map<NodeKey, Set<String>> all = new HashMap<>();
        entries.forEach((address, entry) -> keyAt(address, entry, connected)
                .filter(connected.keys()::contains)
                .ifPresent(key -> all.computeIfAbsent(key, _ -> new TreeSet<>())
                        .addAll(namedBy.getOrDefault(address, Set.of(entry.source())))));
        Map<NodeKey, List<String>> shown = new HashMap<>();
        all.forEach((key, names) -> {
            if (!UNSURE.containsAll(names)) {
                names.removeAll(UNSURE);
            }
            shown.put(key, List.copyOf(names));
        });
        return shown;
    }

    private static Optional<NodeKey> keyAt(PeerAddress address, Entry entry, Connected connected) {
        return Optional.ofNullable(connected.byAddress().get(address)).or(entry::nodeKey);
    }

    /** The state of each candidate. {@code noPlace} is the reason for undialled ones while all slots are in use. */
    synchronized List<Candidate> candidates(Connected connected, Optional<Rejection> noPlace, long nowMillis) {
        List<Candidate> list = new ArrayList<>(entries.size());
        entries.forEach((address, entry) -> list.add(candidate(address, entry, connected, noPlace, nowMillis)));
        return list;
    }

    private static Candidate candidate(
            PeerAddress address, Entry entry, Connected connected, Optional<Rejection> noPlace, long nowMillis) {
        Optional<NodeKey> key = keyAt(address, entry, connected);
        if (isConnected(address, entry, connected)) {
            return new Candidate(
                    address,
                    entry.source(),
                    Candidate.State.CONNECTED,
                    key,
                    Optional.empty(),
                    entry.lastAttemptMillis(),
                    OptionalLong.empty());
        }
        boolean fresh = entry.lastAttemptMillis().isEmpty();
        boolean waits = entry.dialing() || (fresh && noPlace.isEmpty());
        Optional<Rejection> why = entry.rejection();
        if (!waits && why.isEmpty()) {
            why = noPlace.or(() -> Optional.of(new Rejection(
                    RejectionReason.UNREACHABLE, "the connection has ended; the next run dials the address again")));
        }
        return new Candidate(
                address,
                entry.source(),
                waits ? Candidate.State.CONNECTING : Candidate.State.REFUSED,
                key,
                why,
                entry.lastAttemptMillis(),
                waits || entry.nextAttemptMillis() <= nowMillis
                        ? OptionalLong.empty()
                        : OptionalLong.of(entry.nextAttemptMillis()));
    }

    private static boolean isConnected(PeerAddress address, Entry entry, Connected connected) {
        return connected.byAddress().containsKey(address)
                || entry.nodeKey().filter(connected.keys()::contains).isPresent();
    }

    private static boolean isDue(PeerAddress address, Entry entry, Connected connected, long nowMillis) {
        if (entry.dialing()) {
            return false;
        }
        return isConnected(address, entry, connected)
                ? nowMillis - entry.lastAttemptMillis().orElse(0) >= MAX_PAUSE_MILLIS
                : nowMillis >= entry.nextAttemptMillis();
    }
}
