package dev.rensa.node.peer;

import dev.rensa.node.peer.message.PeerAddress;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Groups addresses by their probable owner. Addresses in the same network share a group, because getting many addresses
 * in one network is cheap and getting some in many networks is not. Public IPv4 addresses are grouped by /16, IPv6 by
 * /32; private ones by /24 and /64, so that the parts of one company's network count as several.
 */
public final class AddressGroups {

    private static final String LOOPBACK = "loopback";
    private static final int UNIQUE_LOCAL_MASK = 0xfe;
    private static final int UNIQUE_LOCAL = 0xfc;

    private AddressGroups() {}

    /** The group of a host; a name is a group of its own. */
    public static String of(String host) {
        InetAddress address;
        try {
            address = InetAddress.ofLiteral(host);
        } catch (IllegalArgumentException e) {
            return host;
        }
        if (address.isLoopbackAddress()) {
            return LOOPBACK;
        }
        byte[] bytes = address.getAddress();
        boolean old = address instanceof Inet4Address;
        boolean local = isPrivate(address);
        int prefixBytes = old ? (local ? 3 : 2) : (local ? 8 : 4);
        return (old ? "4:" : "6:") + HexFormat.of().formatHex(Arrays.copyOf(bytes, prefixBytes));
    }

    /**
     * The probable owner of the machine at an address: the host itself in a private network, whose machines are the
     * operator's own, and the group of a public one.
     */
    public static String ownerOf(String host) {
        try {
            return isPrivate(InetAddress.ofLiteral(host)) ? host : of(host);
        } catch (IllegalArgumentException e) {
            return host;
        }
    }

    private static boolean isPrivate(InetAddress address) {
        return address.isSiteLocalAddress()
                || address.isLinkLocalAddress()
                || (!(address instanceof Inet4Address)
                        && (address.getAddress()[0] & UNIQUE_LOCAL_MASK) == UNIQUE_LOCAL);
    }

    /** Whether a host is this machine, whose processes all share one address. */
    public static boolean isLoopback(String host) {
        return of(host).equals(LOOPBACK);
    }

    /**
     * Whether an address is meaningful to another node. Wildcard and link-local addresses never are. A loopback address
     * is meaningful only on the same machine.
     *
     * @param host the host of the peer that sends or receives the address
     */
    public static boolean mayShare(PeerAddress address, String host) {
        InetAddress literal;
        try {
            literal = InetAddress.ofLiteral(address.host());
        } catch (IllegalArgumentException e) {
            return !address.host().equals("localhost") || isLoopback(host);
        }
        if (literal.isAnyLocalAddress() || literal.isMulticastAddress() || literal.isLinkLocalAddress()) {
            return false;
        }
        return !literal.isLoopbackAddress() || isLoopback(host);
    }
}
