package dev.rensa.network.cluster;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** TCP ports on loopback that stay free while their service has not started yet, or is killed. */
public final class LocalPorts {

    /** Below the ports that systems give to outgoing connections, and below those of the tests of {@code ./rensa up}. */
    private static final int FIRST = 15_000;

    private static final int LAST = 26_999;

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
