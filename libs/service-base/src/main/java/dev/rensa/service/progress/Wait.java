package dev.rensa.service.progress;

/**
 * Why a task makes no progress.
 *
 * @param detail for people
 */
public record Wait(Dependency dependency, String detail) {}
