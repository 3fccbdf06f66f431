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
 * Recognises a list of members that is older than the one in force, or was made from such a list.
 *
 * @param removalRevisions for each removed key in hexadecimal, the first revision in force without it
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

    /** Why a list with this text is an earlier one, and what to do. */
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

    private boolean isStillRemoved(PublicKey key, String text) {
        Long removalRevision = removalRevisions.get(key.toHex());
        return removalRevision != null && ListRevision.addedIn(text, key) <= removalRevision;
    }

    /** The history after one list has replaced another. */
    MemberHistory afterReplacement(MemberList former, MemberList next, long nextRevision) {
        Map<String, Long> removals = new TreeMap<>(removalRevisions);
        former.members().forEach(member -> removals.put(member.key().toHex(), nextRevision));
        next.members().forEach(member -> removals.remove(member.key().toHex()));
        return new MemberHistory(nextRevision, removals);
    }
}
