package dev.rensa.cli.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;
import java.util.stream.Collectors;

/** The addresses that this machine has at the moment. */
public final class MachineAddresses {

    private MachineAddresses() {}

    /** Empty for a name. */
    public static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Whether a program can listen at this address or name. */
    public static boolean has(String host) {
        return canBind(host, 0);
    }

    static boolean isTaken(String host, int port) {
        return has(host) && !canBind(host, port);
    }

    private static boolean canBind(String host, int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, port));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Where a node must listen to be reached at a host. A name or a router may lead to any address of this machine.
     *
     * @param isClosed whether the network admits only members. An open one must not become reachable in every network
     *     that a laptop visits, so the result is empty for an address that the machine lacks
     */
    public static Optional<String> toListenAt(String host, boolean isClosed) {
        if (host.equals("localhost")) {
            return Optional.of(NetworkSettings.HOST);
        }
        boolean isName = literal(host).isEmpty();
        if (!isName && has(host)) {
            return Optional.of(host);
        }
        return isName || isClosed ? Optional.of(host.contains(":") ? "::" : "0.0.0.0") : Optional.empty();
    }

    /** A sentence with the addresses that other machines may reach. */
    public static String describe() throws SocketException {
        String all = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .sorted()
                .collect(Collectors.joining(", "));
        return all.isEmpty() ? "It is not connected to a network." : "It has " + all + ".";
    }
}
