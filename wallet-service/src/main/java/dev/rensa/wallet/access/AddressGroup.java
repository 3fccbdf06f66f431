package dev.rensa.wallet.access;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;

/** Groups the IP addresses that a single client can choose freely. */
public final class AddressGroup {

    /** An end site has at least a /64 network (RFC 6177), with 2^64 addresses. */
    private static final int SITE_BYTES = 8;

    private AddressGroup() {}

    /** Returns the /64 network of an IPv6 address. Any other address or text is returned unchanged. */
    public static String of(String address) {
        try {
            return InetAddress.ofLiteral(address) instanceof Inet6Address wide
                    ? HexFormat.of().formatHex(Arrays.copyOf(wide.getAddress(), SITE_BYTES)) + "/64"
                    : address;
        } catch (IllegalArgumentException e) {
            return address;
        }
    }
}
