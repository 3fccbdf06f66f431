package dev.rensa.network.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Free TCP ports on loopback. */
public final class LocalPorts {

    /** The system may offer a port again while its service has not started yet, or is killed. */
    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private LocalPorts() {}

    /** Ports that were free a moment ago. This process never gets the same one twice. */
    public static List<Integer> free(int count) {
        return Stream.generate(LocalPorts::any).filter(GIVEN::add).limit(count).toList();
    }

    private static int any() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
