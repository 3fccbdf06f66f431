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
    public static final int MAX_NODES = 9;

    /** The only node that other machines can reach. */
    public static final ProcessName FIRST_NODE = new ProcessName(ServiceKind.NODE, 1);

    public static final ProcessName WALLET = new ProcessName(ServiceKind.WALLET, 0);
    public static final ProcessName EXPLORER = new ProcessName(ServiceKind.EXPLORER, 0);

    public static ProcessName node(int number) {
        return new ProcessName(ServiceKind.NODE, number);
    }

    public static List<ProcessName> nodes(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(ProcessName::node).toList();
    }

    /** The processes of a network with so many nodes, in the order of their start. */
    static List<ProcessName> all(int nodes) {
        return Stream.concat(nodes(nodes).stream(), Stream.of(WALLET, EXPLORER)).toList();
    }

    public boolean isNode() {
        return kind == ServiceKind.NODE;
    }

    @Override
    public String toString() {
        return isNode() ? "node-" + number : kind.word();
    }
}
