package dev.rensa.transport;

import java.net.IDN;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of a service. {@link URI} finds no host in {@code http://rensa_wallet}, which is a usual name in Docker Compose.
 *
 * @param host in lower case and ASCII; an IPv6 address has no brackets
 * @param port -1 for that of the scheme
 */
record HostUrl(String scheme, String host, int port, String path) {

    private static final Pattern FORM = Pattern.compile(
            "(?i)(https?)://(?:\\[([0-9a-f:.]+(?:%[\\w.-]+)?)]|([^\\s/?#@:\\[\\]%]+))(?::([0-9]{1,5})?)?(/[^?#]*)?");

    private static final int MAX_PORT = 65_535;

    /** Throws {@link IllegalArgumentException} for any other scheme, for a password and for parameters. */
    static HostUrl parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches() || (parts.group(4) != null && Integer.parseInt(parts.group(4)) > MAX_PORT)) {
            throw new IllegalArgumentException("it is no URL of a service");
        }
        return new HostUrl(
                parts.group(1).toLowerCase(Locale.ROOT),
                // RFC 6874 writes the percent sign before a zone as %25.
                parts.group(2) == null
                        ? IDN.toASCII(parts.group(3)).toLowerCase(Locale.ROOT)
                        : parts.group(2).replace("%25", "%"),
                parts.group(4) == null ? -1 : Integer.parseInt(parts.group(4)),
                parts.group(5) == null ? "" : parts.group(5));
    }

    boolean isTls() {
        return scheme.equals("https");
    }

    int effectivePort() {
        if (port >= 0) {
            return port;
        }
        return isTls() ? 443 : 80;
    }

    /** The host without the dot that may end a full name. Certificates and lists of hosts have none. */
    String name() {
        return host.replaceFirst("\\.$", "");
    }

    Optional<InetAddress> literal() {
        return literal(host);
    }

    static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    boolean isLoopback() {
        return literal().map(InetAddress::isLoopbackAddress).orElseGet(() -> ("." + name()).endsWith(".localhost"));
    }

    /** Its addresses; none if the name is unknown here. Every name below localhost is this machine (RFC 6761). */
    List<InetAddress> addresses() {
        try {
            return List.of(InetAddress.getAllByName(name().endsWith(".localhost") ? "localhost" : host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    /** Whether Kubernetes gives such names to its Services and their pods. */
    boolean isClusterName() {
        return name().endsWith(".svc") || name().endsWith(".svc.cluster.local");
    }

    /** Whether the internet has no route to an address (RFC 1918, RFC 4193 and RFC 6598). */
    static boolean isPrivate(InetAddress address) {
        byte[] bytes = address.getAddress();
        return address.isLoopbackAddress()
                || address.isSiteLocalAddress()
                || (address instanceof Inet4Address
                        ? bytes[0] == 100 && (bytes[1] & 0xc0) == 64
                        : (bytes[0] & 0xfe) == 0xfc);
    }

    /** Whether the JDK's HTTP client accepts and finds this host. */
    boolean suitsJdk() {
        return toUri().getHost() != null && !name().endsWith(".localhost") && !(isTls() && host.endsWith("."));
    }

    HostUrl at(InetAddress address) {
        return new HostUrl(scheme, address.getHostAddress(), port, path);
    }

    String authority() {
        return (host.contains(":") ? "[" + host + "]" : host) + (port < 0 ? "" : ":" + port);
    }

    URI toUri() {
        return URI.create(scheme + "://" + authority() + path);
    }
}
