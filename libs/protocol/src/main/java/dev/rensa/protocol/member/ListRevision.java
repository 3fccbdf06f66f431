package dev.rensa.protocol.member;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.regex.Pattern;

/** The number that grows with each edit of a list of members. It is a comment, so earlier releases ignore it. */
public final class ListRevision {

    private static final Pattern LINE = Pattern.compile("(?m)^\uFEFF?# revision ([0-9]{1,18}) *$\\R?");

    private static final String ADDED = " # added in revision ";
    private static final Pattern STAMP = Pattern.compile(ADDED + "([0-9]{1,18})");

    private ListRevision() {}

    /** The revision of a list's text; 0 if it has none. */
    public static long of(String list) {
        return LINE.matcher(list)
                .results()
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .max()
                .orElse(0);
    }

    /** The list with this revision as its last line. */
    public static String set(String list, long revision) {
        return LINE.matcher(list).replaceAll("").stripTrailing() + "\n" + line(revision) + "\n";
    }

    /** A member's line with the revision that adds it. */
    public static String stamp(String line, long revision) {
        return STAMP.matcher(line).replaceAll("") + ADDED + revision;
    }

    /** The revision that has added a key to a valid list; 0 if its line does not say. */
    public static long addedIn(String list, PublicKey key) {
        return list.lines()
                .filter(line -> MemberList.parse(line).byKey(key).isPresent())
                .flatMap(line -> STAMP.matcher(line).results())
                .mapToLong(stamp -> Long.parseLong(stamp.group(1)))
                .max()
                .orElse(0);
    }

    public static String line(long revision) {
        return "# revision " + revision;
    }
}
