package dev.rensa.cli.local;

import dev.rensa.host.HostAddresses;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Where a running service listens for other machines, by its own report.
 *
 * @param announced the host of {@code --listen} or {@code --serve}; empty if only a setting of the user opens the port
 */
public record OpenAddresses(ProcessName name, Optional<String> announced, int port, List<InetAddress> addresses) {

    /** Empty if the service has no such port, or does not answer. */
    static Optional<OpenAddresses> ask(ProcessName name, NetworkSettings network) {

        return HealthProbe.read(network.management(name).resolve("/q/listening"))
                .map(report -> new OpenAddresses(
                        name,
                        announced(name, network),
                        report.integer("port"),
                        report.texts("addresses").stream()
                                .map(InetAddress::ofLiteral)
                                .toList()));
    }

    /** The report of a service, or without one what its settings would open now. */
    public static OpenAddresses askOrExpect(ProcessName name, NetworkHome home) {
        NetworkSettings network = home.settings();
        return ask(name, network).orElseGet(() -> {
            Optional<String> bound = name.isNode()
                    ? network.links().peerHost(home.hasMembers())
                    : network.links().serveHost();
            int port = name.isNode() ? network.peerPort(name) : network.httpPort(name);
            return new OpenAddresses(
                    name,
                    announced(name, network),
                    port,
                    bound.flatMap(HostAddresses::own).stream().toList());
        });
    }

    private static Optional<String> announced(ProcessName name, NetworkSettings network) {
        return network.links()
                .find(name.isNode() ? LinkEntry.LISTEN : LinkEntry.SERVE)
                .filter(_ -> !name.isNode() || name.equals(ProcessName.FIRST_NODE));
    }

    /** A sentence with the addresses of this machine that others may reach. */
    public static String ofMachine() {
        String all = HostAddresses.external().stream()
                .map(HostAddresses::text)
                .sorted()
                .collect(Collectors.joining(", "));
        return all.isEmpty() ? "It is not connected to a network." : "It has " + all + ".";
    }

    /** Says what to do if the announced host does not lead to the service. */
    public Optional<String> problem() {
        return announced
                .filter(host -> addresses.isEmpty() || (isOnlyLocal() && !isLoopback(host)))
                .map(host -> "No other machine reaches " + name + " at " + host + ". " + advice(host));
    }

    private String advice(String host) {
        String command = "./rensa up " + (name.isNode() ? "--listen " : "--serve ");
        return addresses.isEmpty()
                ? "Either the port is taken, or this machine lacks that address now. " + ofMachine()
                        + " The service keeps trying. " + command + "ADDRESS chooses another address."
                        + (name.isNode() || HostAddresses.literal(host).isPresent()
                                ? ""
                                : " If the name has a new address, run ./rensa down and ./rensa up.")
                : "That name means loopback here. " + command + host
                        + " --all-addresses opens the port in every network of this machine.";
    }

    /** The line of {@code up} and {@code status}; empty for a service that is meant only for this machine. */
    public Optional<String> describe() {
        if (announced.isEmpty() && isOnlyLocal()) {
            return Optional.empty();
        }
        String places = addresses.stream()
                .map(address -> address.isAnyLocalAddress() ? "all addresses" : HostAddresses.text(address))
                .collect(Collectors.joining(", "));
        String others = announced
                .filter(host ->
                        HostAddresses.literal(host).filter(addresses::contains).isEmpty())
                .map(host -> " It announces " + host + ".")
                .orElse("");
        return problem().or(() -> Optional.of(name + " listens on port " + port + " at " + places + "." + others));
    }

    private boolean isOnlyLocal() {
        return addresses.stream().allMatch(InetAddress::isLoopbackAddress);
    }

    /** Whether a host means loopback on every machine. */
    public static boolean isLoopback(String host) {
        return HostAddresses.literal(host).map(InetAddress::isLoopbackAddress).orElse(host.equals("localhost"));
    }
}
