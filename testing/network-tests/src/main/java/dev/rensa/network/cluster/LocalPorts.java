package dev.rensa.network.cluster;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** TCP ports on loopback that stay free while their service has not started yet, or is killed. */
public final class LocalPorts {

    /** Below the ports that systems give to outgoing connections, and below those of the tests of {@code ./rensa up}. */
    private static final int FIRST = 15_000;

    private static final int LAST = 26_999;

    /** The ports of these offsets lie above {@link #LAST}, and below those of outgoing connections. */
    private static final int FIRST_OFFSET = 20_000;

    private static final int LAST_OFFSET = 23_700;

    /** Where the ranges of {@code ./rensa up} begin: for peers, for HTTP and for management. */
    private static final List<Integer> RANGES = List.of(7401, 8070, 9001);

    /** It leaves room for a second network whose offset is up to four higher. */
    private static final int RANGE_LENGTH = 25;

    /** A UDP socket of the same number reserves a port against other test runs until this process ends. */
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private static int next = FIRST;

    private LocalPorts() {}

    /** Ports that no other caller gets, in this process or another one. */
    public static synchronized List<Integer> free(int count) {
        List<Integer> ports = new ArrayList<>();
        for (; ports.size() < count; next++) {
            if (next > LAST) {
                throw new IllegalStateException("No port from " + FIRST + " to " + LAST + " is free.");
            }
            if (reserve(next)) {
                ports.add(next);
            }
        }
        return List.copyOf(ports);
    }

    /** A value for {@code ./rensa up --port-offset} whose ports no other caller gets. */
    public static synchronized int freeOffset() {
        for (int offset = FIRST_OFFSET; offset <= LAST_OFFSET; offset += RANGE_LENGTH) {
            if (reserveRanges(offset)) {
                return offset;
            }
        }
        throw new IllegalStateException("No port offset from " + FIRST_OFFSET + " to " + LAST_OFFSET + " is free.");
    }

    private static boolean reserveRanges(int offset) {
        return RANGES.stream()
                .allMatch(first -> IntStream.range(0, RANGE_LENGTH).allMatch(i -> reserve(first + offset + i)));
    }

    private static boolean reserve(int port) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try {
            // The reservation comes first. A probe of another process's port could make its service fail to start.
            RESERVATIONS.add(new DatagramSocket(port, loopback));
            new ServerSocket(port, 1, loopback).close();
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
