package dev.rensa.cli.local;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One process of a network.
 *
 * @param number counts the nodes from 1; 0 for the wallet and the explorer
 */
public record ProcessName(ServiceKind kind, int number) {

    /** Nodes look for each other on so many ports. */
    static final int MAX_NODES = 9;

    static final ProcessName WALLET = new ProcessName(ServiceKind.WALLET, 0);
    static final ProcessName EXPLORER = new ProcessName(ServiceKind.EXPLORER, 0);

    static ProcessName node(int number) {
        return new ProcessName(ServiceKind.NODE, number);
    }

    static List<ProcessName> nodes(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(ProcessName::node).toList();
    }

    /** The processes of a network with so many nodes, in the order of their start. */
    static List<ProcessName> all(int nodes) {
        return Stream.concat(nodes(nodes).stream(), Stream.of(WALLET, EXPLORER)).toList();
    }

    boolean isNode() {
        return kind == ServiceKind.NODE;
    }

    @Override
    public String toString() {
        return isNode() ? "node-" + number : kind.word();
    }
}
