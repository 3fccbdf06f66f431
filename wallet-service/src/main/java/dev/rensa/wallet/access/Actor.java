package dev.rensa.wallet.access;

import java.util.regex.Pattern;

/**
 * How approvals and logs name a person who has signed in: {@code token:SUBJECT (NAME)}. The name is the one at the time
 * of the action. People can change their names, so only the subject identifies them.
 */
public final class Actor {

    /** Begins the actor of every token. */
    public static final String TOKEN = "token:";

    private static final String BEFORE_NAME = " (";

    /** Line breaks and marks of direction could make a line of the log say something else. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private Actor() {}

    /** Adds a person's name to the actor of a token. */
    public static String named(String actor, String name) {
        return actor + BEFORE_NAME + UNPRINTABLE.matcher(name).replaceAll("?") + ")";
    }

    /** Whether two actors are one caller, whatever names they have. */
    public static boolean isSame(String one, String other) {
        return withoutName(one).equals(withoutName(other));
    }

    private static String withoutName(String actor) {
        int name = actor.indexOf(BEFORE_NAME);
        return name >= 0 && actor.startsWith(TOKEN) ? actor.substring(0, name) : actor;
    }
}
