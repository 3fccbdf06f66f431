package dev.rensa.node.member;

import dev.rensa.protocol.member.ListRevision;
import dev.rensa.protocol.member.MemberList;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Recognises a list of members that is older than the one in force.
 *
 * @param removed the keys that were removed in this revision, in hexadecimal. An edit by hand may keep the revision
 */
record MemberHistory(long revision, Set<String> removed) {

    private static final String REMOVED = "# removed ";

    /** Reads the comments that {@link #addTo} has written. */
    static MemberHistory of(String list) {
        return new MemberHistory(
                ListRevision.of(list),
                list.lines()
                        .filter(line -> line.startsWith(REMOVED))
                        .map(line -> line.substring(REMOVED.length()))
                        .collect(Collectors.toSet()));
    }

    String addTo(String list) {
        return ListRevision.set(
                list + removed.stream().map(key -> REMOVED + key + "\n").collect(Collectors.joining()), revision);
    }

    /** Why a list with this revision is an earlier one, and what to do. */
    Optional<String> objection(MemberList list, long itsRevision) {
        Optional<String> sign = itsRevision < revision
                ? Optional.of("It is older than the list in force")
                : list.members().stream()
                        .filter(member -> itsRevision == revision
                                && removed.contains(member.key().toHex()))
                        .findFirst()
                        .map(member -> "It names the removed member " + member.name());
        return sign.map(
                it -> it + ", as after a rollback. Install the present list. If this list is right, add the line '"
                        + ListRevision.line(revision + 1) + "' to it.");
    }

    /** The history after one list has replaced another. */
    MemberHistory after(MemberList former, MemberList next, long nextRevision) {
        Set<String> keys = new TreeSet<>(nextRevision == revision ? removed : Set.of());
        former.members().forEach(member -> keys.add(member.key().toHex()));
        next.members().forEach(member -> keys.remove(member.key().toHex()));
        return new MemberHistory(nextRevision, keys);
    }
}
