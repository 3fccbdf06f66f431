package dev.rensa.node.member;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.ListRevision;
import dev.rensa.protocol.member.MemberList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects a rollback of the member list, which would admit removed members again. A list is outdated if its revision is
 * lower than the current one, or if it still names a removed member. The history is stored as comments in the node's
 * copy of the list.
 *
 * @param revision the revision of the current list
 * @param removalRevisions for each removed member's key in hexadecimal, the first revision without that member
 */
record MemberHistory(long revision, Map<String, Long> removalRevisions) {

    private static final Pattern REMOVAL_COMMENT = Pattern.compile("(?m)^# removed ([0-9a-f]+) ([0-9]{1,18})$");

    /** Reads the comments that {@link #appendTo} has written. */
    static MemberHistory of(String list) {
        return new MemberHistory(
                ListRevision.of(list),
                REMOVAL_COMMENT
                        .matcher(list)
                        .results()
                        .collect(Collectors.toMap(
                                line -> line.group(1), line -> Long.parseLong(line.group(2)), Math::max)));
    }

    String appendTo(String list) {
        String comments = removalRevisions.entrySet().stream()
                .map(each -> "# removed " + each.getKey() + " " + each.getValue() + "\n")
                .collect(Collectors.joining());
        return ListRevision.set(list + comments, revision);
    }

    /**
     * Tells the operator why a new list is outdated, and what to do; empty if the list is acceptable.
     *
     * @param text the list's file, whose comments have the revisions
     */
    Optional<String> rollbackReason(MemberList list, String text) {
        String advice = ", as after a rollback. Install the present list. If this list is right, ";
        if (ListRevision.of(text) < revision) {
            return Optional.of("It is older than the list in force" + advice + "add the line '"
                    + ListRevision.line(revision + 1) + "' to it.");
        }
        return list.members().stream()
                .filter(member -> isStillRemoved(member.key(), text))
                .findFirst()
                .map(member -> "It names the removed member " + member.name() + advice
                        + "add that member again with `rensa members add`.");
    }

    /** A removed member may return only with an entry that was added after the removal. */
    private boolean isStillRemoved(PublicKey key, String text) {
        Long removalRevision = removalRevisions.get(key.toHex());
        return removalRevision != null && ListRevision.addedIn(text, key) <= removalRevision;
    }

    /** Records the members that the next list removes, and clears the removals of those that it adds again. */
    MemberHistory afterReplacement(MemberList former, MemberList next, long nextRevision) {
        Map<String, Long> removals = new TreeMap<>(removalRevisions);
        former.members().forEach(member -> removals.put(member.key().toHex(), nextRevision));
        next.members().forEach(member -> removals.remove(member.key().toHex()));
        return new MemberHistory(nextRevision, removals);
    }
}
