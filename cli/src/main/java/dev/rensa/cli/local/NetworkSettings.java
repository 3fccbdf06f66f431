package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.protocol.member.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The number of nodes and their ports. {@code up} keeps them in {@code network.properties} for later commands. */
public record NetworkSettings(
        int nodeCount,
        boolean hasLab,
        int firstNodePort,
        int firstPeerPort,
        int firstManagementPort,
        int walletPort,
        int explorerPort,
        OutsideLinks links) {

    public static final String HOST = "127.0.0.1";

    private static final int MAX_PORT = 65_535;
    private static final List<String> KEYS =
            List.of("nodes", "lab", "node-port", "peer-port", "management-port", "wallet-port", "explorer-port");

    /** A network that only this machine reaches. */
    public NetworkSettings(int nodes, boolean lab, int node, int peer, int management, int wallet, int explorer) {
        this(nodes, lab, node, peer, management, wallet, explorer, OutsideLinks.NONE);
    }

    public NetworkSettings with(OutsideLinks other) {
        return new NetworkSettings(
                nodeCount, hasLab, firstNodePort, firstPeerPort, firstManagementPort, walletPort, explorerPort, other);
    }

    public static NetworkSettings defaults(int offset) {
        return new NetworkSettings(3, false, 8081 + offset, 7401 + offset, 9001 + offset, 8090 + offset, 8070 + offset);
    }

    /** Reads what {@code up} wrote. A missing line has its default. */
    static NetworkSettings read(Path file) throws IOException {
        int[] values = defaults(0).values();
        DurableFiles.readProperties(file).forEach((key, value) -> {
            if (!KEYS.contains(key)) {
                throw CommandFailure.refused(
                        "usage",
                        file + " contains the unknown setting '" + key
                                + "'. Delete the file; ./rensa up writes a new one.");
            }
            values[KEYS.indexOf(key)] = number(key + " in " + file, value);
        });
        return new NetworkSettings(values[0], values[1] != 0, values[2], values[3], values[4], values[5], values[6]);
    }

    public void write(Path file) throws IOException {
        int[] values = values();
        DurableFiles.write(
                file,
                IntStream.range(0, values.length)
                        .mapToObj(index -> KEYS.get(index) + "=" + values[index] + "\n")
                        .collect(Collectors.joining()));
    }

    /** In the order of {@link #KEYS}. */
    private int[] values() {
        return new int[] {
            nodeCount, hasLab ? 1 : 0, firstNodePort, firstPeerPort, firstManagementPort, walletPort, explorerPort
        };
    }

    private static int number(String name, String text) {
        if (!text.matches("0|[1-9][0-9]{0,4}")) {
            throw CommandFailure.refused("usage", name + " takes a number, not '" + text + "'.");
        }
        return Integer.parseInt(text);
    }

    /** Name of a node as {@code ./rensa} knows it, by its position in {@link #nodes}. */
    public static String nodeName(int index) {
        return ProcessName.node(index + 1).toString();
    }

    /** The base addresses of node-1, node-2 and so on. */
    public List<URI> nodes() {
        return ProcessName.nodes(nodeCount).stream().map(this::url).toList();
    }

    public URI wallet() {
        return url(ProcessName.WALLET);
    }

    public URI explorer() {
        return url(ProcessName.EXPLORER);
    }

    public List<ProcessName> names() {
        return ProcessName.all(nodeCount);
    }

    /** The process that the user has named. */
    public ProcessName named(String word) {
        for (ProcessName name : names()) {
            if (name.toString().equals(word)) {
                return name;
            }
        }
        String wrong = word.isEmpty() ? "The name of a process is missing" : "There is no process '" + word + "'";
        String known = names().stream().map(ProcessName::toString).collect(Collectors.joining(" "));
        throw new CommandFailure(ExitStatus.USAGE, "unknown-process", wrong + ". There are: " + known + ".");
    }

    public URI url(ProcessName name) {
        return URI.create("http://" + HOST + ":" + httpPort(name));
    }

    /** The address of the wallet or the explorer for other devices, if they are served. */
    public Optional<URI> servedUrl(ProcessName name) {
        String scheme = links.has(LinkEntry.CERTIFICATE) ? "https://" : "http://";
        return links.find(LinkEntry.SERVE).map(host -> URI.create(scheme + new Endpoint(host, httpPort(name))));
    }

    /** Where nodes on other machines reach node-1, if it listens. */
    public Optional<Endpoint> peerAddress() {
        int port = links.find(LinkEntry.LISTEN_PORT)
                .map(text -> number("listen-port", text))
                .orElse(firstPeerPort);
        return links.find(LinkEntry.LISTEN).map(host -> new Endpoint(host, port));
    }

    public URI readiness(ProcessName name) {
        return management(name).resolve("/q/health/ready");
    }

    URI management(ProcessName name) {
        return URI.create("http://" + HOST + ":" + managementPort(name));
    }

    public int httpPort(ProcessName name) {
        return switch (name.kind()) {
            case NODE -> firstNodePort + name.number() - 1;
            case WALLET -> walletPort;
            case EXPLORER -> explorerPort;
        };
    }

    /** The wallet's and the explorer's follow those of the greatest number of nodes, so adding nodes moves nothing. */
    int managementPort(ProcessName name) {
        return switch (name.kind()) {
            case NODE -> firstManagementPort + name.number() - 1;
            case WALLET -> firstManagementPort + ProcessName.MAX_NODES;
            case EXPLORER -> firstManagementPort + ProcessName.MAX_NODES + 1;
        };
    }

    int peerPort(ProcessName node) {
        return firstPeerPort + node.number() - 1;
    }

    public List<Integer> ports(ProcessName name) {
        return name.isNode()
                ? List.of(httpPort(name), managementPort(name), peerPort(name))
                : List.of(httpPort(name), managementPort(name));
    }

    public void requireDistinctPorts() {
        Set<Integer> seen = new HashSet<>();
        for (ProcessName name : names()) {
            for (int port : ports(name)) {
                if (port < 1 || port > MAX_PORT) {
                    throw CommandFailure.usage(name + " would need port " + port + "; ports go from 1 to 65535.");
                }
                if (!seen.add(port)) {
                    throw CommandFailure.usage("Port " + port + " would be used twice, the second time by " + name
                            + ". Choose ranges that do not overlap.");
                }
            }
        }
    }
}
