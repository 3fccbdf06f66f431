package dev.rensa.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The addresses that this machine has at the moment. */
public final class HostAddresses {

    private HostAddresses() {}

    /** Empty for a name. */
    public static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The addresses of a name in both families, or a literal address itself. Empty if the system finds none. */
    public static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    /** The address itself, or for a wildcard the {@link #external} ones. */
    public static Stream<InetAddress> withoutWildcard(InetAddress address) {
        return address.isAnyLocalAddress() ? external().stream() : Stream.of(address);
    }

    /** The first address of a host, if it belongs to this machine. */
    public static Optional<InetAddress> own(String host) {
        return resolve(host).stream().findFirst().filter(HostAddresses::has);
    }

    /** Whether a program can listen at this address. */
    public static boolean has(InetAddress address) {
        return canBind(address, 0);
    }

    public static boolean canBind(InetAddress address, int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, port));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** The addresses that other machines may reach. */
    public static List<InetAddress> external() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .toList();
        } catch (SocketException _) {
            return List.of();
        }
    }

    /** An address without its zone. */
    public static String text(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }
}
