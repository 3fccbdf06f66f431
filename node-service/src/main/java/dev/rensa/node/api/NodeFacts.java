package dev.rensa.node.api;

import dev.rensa.node.peer.message.NodeKey;

/**
 * Facts that do not change while a node runs.
 *
 * @param name display name
 * @param version of the software
 * @param startedAtMillis milliseconds since 1970-01-01 UTC
 */
public record NodeFacts(NodeKey nodeKey, String name, String version, long startedAtMillis) {}
