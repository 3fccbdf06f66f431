package dev.rensa.node.lab;

import java.util.OptionalLong;

/**
 * An active fault.
 *
 * @param untilMillis when it heals by itself, since 1970-01-01 UTC; empty if only a command heals it
 */
public record ActiveFault(LinkFault fault, OptionalLong untilMillis) {}
