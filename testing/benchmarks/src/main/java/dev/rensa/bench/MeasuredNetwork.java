package dev.rensa.bench;

/**
 * A network of part a, such as {@code 3} or {@code 4q}.
 *
 * @param isQuorum whether its nodes are validators that vote, instead of miners. Part q measures those
 */
record MeasuredNetwork(int nodes, boolean isQuorum) {}
