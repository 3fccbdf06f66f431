package dev.rensa.node.peer.message;

import dev.rensa.protocol.member.Endpoint;

/** An address that the node dials or shares. {@link Endpoint} defines its form, and the errors for another one. */
public record PeerAddress(String host, int port) {

    public static final int MAX_HOST_LENGTH = Endpoint.MAX_HOST_LENGTH;
    public static final int MAX_PORT = Endpoint.MAX_PORT;

    public PeerAddress {
        host = new Endpoint(host, port).host();
    }

    public static PeerAddress of(Endpoint endpoint) {
        return new PeerAddress(endpoint.host(), endpoint.port());
    }

    /** Reads {@code host:port} or {@code [IPv6]:port}. */
    public static PeerAddress parse(String text) {
        return of(Endpoint.parse(text));
    }

    /**
     * A literal address without the zone that IPv6 may name ({@code fe80::1%eth0}): zones mean nothing to other
     * machines.
     */
    public static String withoutZone(String literal) {
        int zone = literal.indexOf('%');
        return zone < 0 ? literal : literal.substring(0, zone);
    }

    @Override
    public String toString() {
        return new Endpoint(host, port).toString();
    }
}
