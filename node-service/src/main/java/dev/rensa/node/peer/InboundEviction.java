package dev.rensa.node.peer;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the inbound peer to evict when all inbound slots are in use. A new peer gets a slot only if that spreads the
 * slots over more networks. An attacker with many addresses in few networks can thus neither fill the slots nor evict
 * peers by reconnecting. The longest-connected quarter and the fastest quarter are never evicted, because both are hard
 * to reach in an eclipse attack.
 */
final class InboundEviction {

    private static final int PROTECTED_PART = 4;

    /** How many more links the largest group must have than the new peer's group for an eviction to help. */
    private static final int MIN_DIFFERENCE = 2;

    /**
     * An occupied slot.
     *
     * @param group {@link AddressGroups#of} where it comes from
     * @param latencyMillis infinite before the first answer
     */
    record Place<T>(T link, String group, long ageMillis, double latencyMillis) {}

    private InboundEviction() {}

    /** The peer to disconnect for a newcomer of the given group; empty: the newcomer is refused. */
    static <T> Optional<T> chooseVictim(List<Place<T>> taken, String newcomer) {
        Map<String, Long> sizes = taken.stream().collect(Collectors.groupingBy(Place::group, Collectors.counting()));
        long own = sizes.getOrDefault(newcomer, 0L);
        Set<Place<T>> kept = protectedAmong(taken);
        Comparator<Place<T>> fullestThenYoungest = Comparator.<Place<T>>comparingLong(
                        place -> -sizes.getOrDefault(place.group(), 0L))
                .thenComparing(Place::group)
                .thenComparingLong(Place::ageMillis);
        return taken.stream()
                .filter(place -> !kept.contains(place))
                .filter(place -> sizes.getOrDefault(place.group(), 0L) >= own + MIN_DIFFERENCE)
                .min(fullestThenYoungest)
                .map(Place::link);
    }

    private static <T> Set<Place<T>> protectedAmong(List<Place<T>> taken) {
        int each = taken.size() / PROTECTED_PART;
        Set<Place<T>> kept = new HashSet<>();
        taken.stream()
                .sorted(Comparator.<Place<T>>comparingLong(Place::ageMillis).reversed())
                .limit(each)
                .forEach(kept::add);
        taken.stream()
                .filter(place -> !kept.contains(place))
                .filter(place -> Double.isFinite(place.latencyMillis()))
                .sorted(Comparator.comparingDouble(Place::latencyMillis))
                .limit(each)
                .forEach(kept::add);
        return kept;
    }
}
