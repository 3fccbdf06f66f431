package dev.rensa.node.member;

import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a member that was admitted again from one that an earlier list has brought back. An admission is a key with the
 * comment of its line. A removed key returns only with a comment that it has never had.
 *
 * @param present the keys of the list in force, in hexadecimal
 * @param admissions all that were ever in force, as {@code KEY#COMMENT}
 */
record MemberHistory(Set<String> present, Set<String> admissions) {

    static final MemberHistory EMPTY = new MemberHistory(Set.of(), Set.of());

    /** Reads what {@link #toText} has written. */
    static MemberHistory parse(String text) {
        return new MemberHistory(
                text.lines().filter(line -> !line.contains("#")).collect(Collectors.toSet()),
                text.lines().filter(line -> line.contains("#")).collect(Collectors.toSet()));
    }

    String toText() {
        return Stream.concat(present.stream(), admissions.stream())
                .sorted()
                .map(entry -> entry + "\n")
                .collect(Collectors.joining());
    }

    /**
     * What follows from a list.
     *
     * @param refused the members that were removed, and not admitted again
     * @param next the history once the other members are in force
     */
    record Verdict(List<MemberLine> refused, MemberHistory next) {}

    /** Judges the text of a valid list. */
    Verdict judge(String list) {
        List<MemberLine> refused = new ArrayList<>();
        Set<String> keys = new TreeSet<>();
        Set<String> all = new TreeSet<>(admissions);
        for (String line : list.lines().toList()) {
            for (MemberLine member : MemberList.parse(line).members()) {
                String key = member.key().toHex();
                String comment = line.contains("#") ? line.substring(line.indexOf('#') + 1) : "";
                boolean isNew = all.add(key + "#" + comment.strip());
                if (isNew || present.contains(key)) {
                    keys.add(key);
                } else {
                    refused.add(member);
                }
            }
        }
        return new Verdict(refused, new MemberHistory(keys, all));
    }
}
