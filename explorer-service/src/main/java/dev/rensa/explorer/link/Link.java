package dev.rensa.explorer.link;

import org.jspecify.annotations.Nullable;

/** A connection between two nodes. It is listed once, whichever node reports it. */
public record Link(String from, String to, @Nullable Double latencyMillis) {

    static Link between(String one, String other, @Nullable Double latencyMillis) {
        return one.compareTo(other) < 0 ? new Link(one, other, latencyMillis) : new Link(other, one, latencyMillis);
    }
}
