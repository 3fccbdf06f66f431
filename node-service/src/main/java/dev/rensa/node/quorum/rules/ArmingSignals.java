package dev.rensa.node.quorum.rules;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The latest signal of each validator, until it lapses. Writer thread only. */
final class ArmingSignals {

    /** A signal counts while its time is this close to the clock. Clocks that differ more could not follow rules 2. */
    static final long LAPSE_MILLIS = AdjustedClock.WINDOW_MILLIS;

    private final BlockHash network;
    private final LongSupplier clock;
    private final Map<PublicKey, ArmingSignal> latest = new TreeMap<>();

    /** The validators whose latest signal was not passed on yet. */
    private final Set<PublicKey> changed = new HashSet<>();

    ArmingSignals(BlockHash network, LongSupplier clock) {
        this.network = network;
        this.clock = clock;
    }

    /** Takes a signal from a peer. Returns false if it is forged. */
    boolean received(ArmingSignal signal, Validators validators) {
        boolean isOutdated = of(signal.validator())
                .filter(held -> held.timeMillis() >= signal.timeMillis())
                .isPresent();
        if (isOutdated || !isFresh(signal) || !validators.contains(signal.validator())) {
            return true;
        }
        if (!signal.isSignedFor(network)) {
            return false;
        }
        put(signal);
        return true;
    }

    void put(ArmingSignal signal) {
        latest.put(signal.validator(), signal);
        changed.add(signal.validator());
    }

    Optional<ArmingSignal> of(PublicKey validator) {
        return Optional.ofNullable(latest.get(validator)).filter(this::isFresh);
    }

    boolean isArmed(PublicKey validator, int rules) {
        return of(validator).filter(signal -> signal.rules() >= rules).isPresent();
    }

    private boolean isFresh(ArmingSignal signal) {
        return Math.abs(signal.timeMillis() - clock.getAsLong()) <= LAPSE_MILLIS;
    }

    /** Forgets lapsed signals, and those of former validators. */
    void keepOnly(Validators validators) {
        latest.values().removeIf(signal -> !isFresh(signal) || !validators.contains(signal.validator()));
    }

    List<ArmingSignal> all() {
        return latest.values().stream().limit(Validators.MAX_SIZE).toList();
    }

    /** The signals that are new since the last call. A validator that signs many gets only its latest passed on. */
    List<ArmingSignal> takeChanged() {
        List<ArmingSignal> signals = all().stream()
                .filter(signal -> changed.contains(signal.validator()))
                .toList();
        changed.clear();
        return signals;
    }
}
