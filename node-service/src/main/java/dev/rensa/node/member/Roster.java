package dev.rensa.node.member;

import dev.rensa.node.quorum.finality.Epochs;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.MemberList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The present and the former validators.
 *
 * @param removedAt the height of the last removal of each key that is no validator now
 */
public record Roster(List<PublicKey> validators, Map<PublicKey, Long> removedAt) {

    /** The roster of a network that mines. */
    public static final Roster NONE = new Roster(List.of(), Map.of());

    public static Roster of(Epochs epochs) {
        Set<PublicKey> present = new LinkedHashSet<>(epochs.first().keys());
        Map<PublicKey, Long> removedAt = new HashMap<>();
        for (Epochs.End end : epochs.ends()) {
            if (present.remove(end.key())) {
                removedAt.put(end.key(), end.height());
            } else {
                present.add(end.key());
                removedAt.remove(end.key());
            }
        }
        return new Roster(List.copyOf(present), Map.copyOf(removedAt));
    }

    /** The height at which a key was voted out, unless the list has added it again since. */
    Optional<Long> votedOutAt(PublicKey key, MemberList list) {
        return Optional.ofNullable(removedAt.get(key)).filter(height -> !list.isReaderAfter(key, height));
    }

    /** Whether a key is a validator, or is listed and not voted out. */
    boolean isMember(PublicKey key, MemberList list) {
        return validators.contains(key)
                || (list.byKey(key).isPresent() && votedOutAt(key, list).isEmpty());
    }

    /** The validators, and then the former ones. */
    Stream<PublicKey> keys() {
        return Stream.concat(validators.stream(), removedAt.keySet().stream().sorted());
    }
}
