package dev.rensa.protocol.api;

/**
 * Background work of a service that has waited for too long.
 *
 * @param task the kind of work
 * @param waitsFor a code for what it waits for
 * @param detail the cause, for people
 * @param waitingMillis the age of its oldest waiting item
 * @param sinceSuccessMillis the age of its last success
 */
public record StalledTaskView(
        String task, String waitsFor, String detail, long waitingMillis, long sinceSuccessMillis) {}
