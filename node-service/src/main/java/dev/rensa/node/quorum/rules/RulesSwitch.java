package dev.rensa.node.quorum.rules;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Decides when this validator proposes the next rules, and when it votes for them. Writer thread only.
 *
 * <p>Example: four validators run rules 2, and their operators arm them for rules 3.
 *
 * <ol>
 *   <li>Each armed validator signs a signal every 10 s, and the nodes pass the signals on.
 *   <li>A leader that is armed, and holds a recent signal of all others, proposes a block with rules 3.
 *   <li>Each validator checks the same for itself before it votes (R-V4).
 *   <li>If that block does not become final, leaders propose blocks with rules 2 for a while, and then try again.
 * </ol>
 */
public final class RulesSwitch {

    /** How often signals are passed on, and the status is updated. */
    private static final long LOOK_MILLIS = 250;

    /** Several signals in a row can be lost before the last one lapses. */
    private static final long REPEAT_MILLIS = 10_000;

    /** A failed attempt costs one leader timeout, so the pause is many times as long. */
    private static final long PAUSE_MILLIS = 30_000;

    /** Most names in one sentence. */
    private static final int MAX_NAMES = 10;

    private final ChainView chain;
    private final AdjustedClock clock;
    private final ArmingOrder order;
    private final Host host;
    private final ArmingSignals signals;

    private long nextLookMillis = Long.MIN_VALUE;
    private long pausedUntilMillis = Long.MIN_VALUE;

    /** Height of the head on which a switch was proposed last. */
    private long attemptHeight = -1;

    private volatile RulesStatus status;

    /** What the switch needs of its node. */
    public interface Host {

        PublicKey key();

        /** Signs a hash with that key. */
        Signature sign(byte[] hash);

        Validators validators();

        List<PeerInfo> peers();

        /** Sends signals to all peers that can read them. */
        void broadcast(List<ArmingSignal> signals);

        /** Monotonic time. */
        long nowMillis();
    }

    public RulesSwitch(ChainView chain, AdjustedClock clock, ArmingOrder order, Host host) {
        this.chain = chain;
        this.clock = clock;
        this.order = order;
        this.host = host;
        this.signals = new ArmingSignals(chain.networkHash(), clock::realMillis);
        this.status = measure();
    }

    /** From any thread. */
    public RulesStatus status() {
        return status;
    }

    /** Arms this validator. Returns the reason if that is refused. */
    public Optional<Rejection> arm(int rules, boolean isForced) {
        if (!RulesVersion.isKnown(rules)) {
            return Optional.of(new Rejection(
                    RejectionReason.UNKNOWN_VERSION,
                    "this node knows the rules up to version " + RulesVersion.NEWEST + ", not " + rules
                            + ": upgrade it first"));
        }
        if (rules <= current()) {
            return Optional.empty();
        }
        if (!isForced && !tooOld().isEmpty()) {
            return Optional.of(new Rejection(
                    RejectionReason.UNSAFE_CHANGE,
                    "these connected nodes do not know rules " + next() + ", and would stop following the network: "
                            + namesOf(tooOld()) + ". Upgrade them, or insist with ?force=true"));
        }
        order.store(rules, isForced);
        look();
        return Optional.empty();
    }

    /** Withdraws the arming. Returns the reason if that is refused. */
    public Optional<Rejection> disarm() {
        if (order.setting() > current()) {
            return Optional.of(new Rejection(
                    RejectionReason.ARMED_BY_SETTING,
                    "the setting rensa.arm-rules arms this validator: remove it and restart the node"));
        }
        order.store(0, false);
        look();
        return Optional.empty();
    }

    /** Takes a signal from a peer. Returns false if it is forged. */
    public boolean received(ArmingSignal signal) {
        return signals.received(signal, host.validators());
    }

    /** The signals for a new peer. */
    public List<ArmingSignal> signals() {
        return signals.all();
    }

    /** Whether blocks should be made even without transactions, because a switch is possible. */
    public boolean isDue() {
        return host.nowMillis() >= pausedUntilMillis && areAllArmed();
    }

    /** Whether this leader proposes the switch with its next block. A true result counts as an attempt. */
    public boolean takeAttempt() {
        boolean isTime = isDue() && chain.head().height() != attemptHeight;
        if (isTime) {
            noteAttempt();
        }
        return isTime;
    }

    /** R-V4: whether this validator may vote for the version of a new block on top of the head. */
    public boolean permits(BlockHeader header) {
        if (header.version() == current()) {
            return true;
        }
        noteAttempt();
        // A validator that this block adds has not been asked.
        return !Proposal.of(header).endsEpoch() && areAllArmed();
    }

    private void noteAttempt() {
        attemptHeight = chain.head().height();
        pausedUntilMillis = host.nowMillis() + PAUSE_MILLIS;
    }

    private boolean areAllArmed() {
        return isArmed() && host.validators().keys().stream().allMatch(this::isArmed);
    }

    private boolean isArmed(PublicKey validator) {
        return validator.equals(host.key()) ? isArmed() : signals.isArmed(validator, next());
    }

    /** An order without force waits while a peer is too old, also one that connects later. */
    private boolean isArmed() {
        return order.rules() > current()
                && host.validators().contains(host.key())
                && (order.isForced(next()) || tooOld().isEmpty());
    }

    /** To be called every few milliseconds. */
    public void tick() {
        if (host.nowMillis() >= nextLookMillis) {
            look();
        }
    }

    private void look() {
        nextLookMillis = host.nowMillis() + LOOK_MILLIS;
        signals.keepOnly(host.validators());
        renewOwnSignal();
        List<ArmingSignal> changed = signals.takeChanged();
        if (!changed.isEmpty()) {
            host.broadcast(changed);
        }
        status = measure();
    }

    /** Peers return the signal from before a restart, so a validator that is no longer armed withdraws that too. */
    private void renewOwnSignal() {
        boolean isArmed = isArmed();
        long now = clock.realMillis();
        long last = signals.of(host.key()).map(ArmingSignal::timeMillis).orElse(0L);
        if (isArmed != signals.isArmed(host.key(), next()) || (isArmed && now - last >= REPEAT_MILLIS)) {
            signals.put(ArmingSignal.sign(
                    host.key(), isArmed ? order.rules() : 0, Math.max(now, last + 1), chain.networkHash(), host::sign));
        }
    }

    private RulesStatus measure() {
        List<PublicKey> armed =
                host.validators().keys().stream().filter(this::isArmed).toList();
        OptionalInt requested = order.rules() > current() ? OptionalInt.of(order.rules()) : OptionalInt.empty();
        return new RulesStatus(
                current(),
                requested,
                armed,
                tooOld(),
                armed.isEmpty() && requested.isEmpty() ? Optional.empty() : Optional.of(obstacle(armed)));
    }

    private String obstacle(List<PublicKey> armed) {
        if (order.rules() > current() && host.validators().contains(host.key()) && !isArmed()) {
            return "This validator is not armed while these nodes are too old: " + namesOf(tooOld())
                    + ". Upgrade them, or insist with PUT /validators/rules/" + next() + "?force=true.";
        }
        List<String> missing = host.validators().keys().stream()
                .filter(key -> !armed.contains(key))
                .map(key -> key.toHex().substring(0, 8))
                .toList();
        return missing.isEmpty()
                ? "All validators are armed. The switch follows with the next block, or " + PAUSE_MILLIS / 1_000
                        + " s after a failed attempt."
                : "The switch waits for these validators: " + names(missing)
                        + ". Arm them, and check their clocks and links.";
    }

    private List<PeerInfo> tooOld() {
        int needed = Math.min(next(), RulesVersion.NEWEST);
        return host.peers().stream().filter(peer -> peer.knownRules() < needed).toList();
    }

    private static String namesOf(List<PeerInfo> peers) {
        return names(peers.stream().map(PeerInfo::name).toList()) + " (as they call themselves)";
    }

    private static String names(List<String> names) {
        return names.size() <= MAX_NAMES
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMES)) + " and " + (names.size() - MAX_NAMES) + " more";
    }

    private int current() {
        return chain.head().header().version();
    }

    private int next() {
        return current() + 1;
    }
}
