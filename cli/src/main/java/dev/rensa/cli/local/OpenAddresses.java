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

    /** Empty if the service has no such port, does not answer, or is of a release before 0.6. */
    public static Optional<OpenAddresses> ask(ProcessName name, NetworkSettings network) {
        Optional<String> announced = network.links()
                .find(name.isNode() ? LinkEntry.LISTEN : LinkEntry.SERVE)
                .filter(_ -> name.number() <= 1);
        return HealthProbe.read(network.management(name).resolve("/q/listening"))
                .map(report -> new OpenAddresses(
                        name,
                        announced,
                        report.integer("port"),
                        report.texts("addresses").stream()
                                .map(InetAddress::ofLiteral)
                                .toList()));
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
                .map(host -> "No other machine reaches " + name + " at " + host
                        + ". Either the port is taken, or this machine lacks that address now. " + ofMachine()
                        + " The service keeps trying. ./rensa up " + (name.isNode() ? "--listen" : "--serve")
                        + " ADDRESS chooses another address.");
    }

    /** The line of {@code status}; empty for a service that is meant only for this machine. */
    Optional<String> describe() {
        if (announced.isEmpty() && isOnlyLocal()) {
            return Optional.empty();
        }
        String places = addresses.stream()
                .map(address -> address.isAnyLocalAddress() ? "all addresses" : HostAddresses.text(address))
                .collect(Collectors.joining(", "));
        String others = announced
                .filter(host -> !host.equals(places))
                .map(host -> " It announces " + host + ".")
                .orElse("");
        return problem().or(() -> Optional.of(name + " listens on port " + port + " at " + places + "." + others));
    }

    private boolean isOnlyLocal() {
        return addresses.stream().allMatch(InetAddress::isLoopbackAddress);
    }

    private static boolean isLoopback(String host) {
        return HostAddresses.literal(host).map(InetAddress::isLoopbackAddress).orElse(host.equals("localhost"));
    }
}
