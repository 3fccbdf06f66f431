package dev.rensa.service.progress;

/** An exception that names what the failed work waits for. Any other exception of a {@link Task} is a bug. */
public interface Outage {

    Dependency dependency();
}
