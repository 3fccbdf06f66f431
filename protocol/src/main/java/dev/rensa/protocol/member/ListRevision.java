package dev.rensa.protocol.member;

import java.util.regex.Pattern;

/** The number that grows with each edit of a list of members. It is a comment, so earlier releases ignore it. */
public final class ListRevision {

    private static final Pattern LINE = Pattern.compile("(?m)^\uFEFF?# revision ([0-9]{1,18}) *$\\R?");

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

    public static String line(long revision) {
        return "# revision " + revision;
    }
}
