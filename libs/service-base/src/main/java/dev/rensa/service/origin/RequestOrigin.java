package dev.rensa.service.origin;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a request comes from, according to its connection and headers.
 *
 * @param address numeric address that the connection comes from; empty if it is not known
 * @param host name and port under which the service is called (Host, or HTTP/2's :authority); empty if there is neither
 * @param page origin of the web page that makes it (RFC 6454); programs send none
 * @param forwarded whether its headers show that a proxy forwarded it for another client
 */
public record RequestOrigin(String address, String host, Optional<String> page, boolean forwarded) {

    /** The headers that proxies add (RFC 7239, RFC 9110 and common practice), in lower case. */
    private static final List<String> FORWARDING = List.of("forwarded", "via", "x-real-ip", "x-client-ip");

    /** Header prefixes of reverse proxies and service mesh sidecars. */
    private static final List<String> FORWARDING_PREFIXES = List.of("x-forwarded-", "x-envoy-", "l5d-");

    /** The address from which Istio's sidecar passes on the calls of other pods. Local programs never get it. */
    private static final String SIDECAR = "127.0.0.6";

    private static final Pattern LOOPBACK_ADDRESS = Pattern.compile("127(\\.[0-9]{1,3}){3}|\\[(::1|0:0:0:0:0:0:0:1)]");

    /** Matches an origin with a host and a port. */
    private static final Pattern PAGE_WITH_PORT = Pattern.compile("https?://(.+):[0-9]{1,5}");

    public static RequestOrigin of(HttpServerRequest request) {
        SocketAddress remote = request.remoteAddress();
        String address = remote == null ? null : remote.hostAddress();
        return new RequestOrigin(
                address == null ? "" : address,
                hostOf(request),
                Optional.ofNullable(request.getHeader(HttpHeaders.ORIGIN)),
                isForwarded(request));
    }

    private static boolean isForwarded(HttpServerRequest request) {
        for (Map.Entry<String, String> header : request.headers()) {
            if (isForwarding(header.getKey())) {
                return true;
            }
        }
        return false;
    }

    private static String hostOf(HttpServerRequest request) {
        String host = request.getHeader(HttpHeaders.HOST);
        if (host != null) {
            return host;
        }
        var authority = request.authority();
        return authority == null ? "" : authority.toString();
    }

    public static boolean isForwarding(String header) {
        for (String name : FORWARDING) {
            if (name.equalsIgnoreCase(header)) {
                return true;
            }
        }
        for (String prefix : FORWARDING_PREFIXES) {
            if (header.regionMatches(true, 0, prefix, 0, prefix.length())) {
                return true;
            }
        }
        return false;
    }

    /** Whether the connection comes over this machine's loopback, either from a program here or from a proxy. */
    public boolean isOnLoopback() {
        // The JDK takes the empty text for loopback.
        return !address.isEmpty() && isLoopback(address);
    }

    /** Only a numeric address can be loopback. Names are not resolved. */
    private static boolean isLoopback(String address) {
        try {
            return InetAddress.ofLiteral(address).isLoopbackAddress();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether the request comes from a local client, and not from a local proxy for a remote one. */
    public boolean isOfThisMachine() {
        return mayBeLocal() && !forwarded;
    }

    private boolean mayBeLocal() {
        return isOnLoopback() && !address.equals(SIDECAR);
    }

    /**
     * Whether a web page of another origin makes it, through the browser of an authorised user (cross-site request
     * forgery).
     */
    public boolean isOfForeignPage() {
        return page.isPresent()
                && !page.get().equalsIgnoreCase("http://" + host)
                && !page.get().equalsIgnoreCase("https://" + host);
    }

    /**
     * Whether the page is foreign only because Host lacks the port that the page was opened with: a proxy passed on the
     * name alone, as nginx does with {@code $host}.
     */
    public boolean lostPortAtProxy() {
        if (page.isEmpty()) {
            return false;
        }
        Matcher origin = PAGE_WITH_PORT.matcher(page.get());
        return origin.matches() && origin.group(1).equalsIgnoreCase(host);
    }

    /**
     * Whether the request comes over loopback with a host name that is not this machine's, as in DNS rebinding. Names
     * are never resolved, because an attacker's page may control them.
     *
     * @param allowedHosts further names under which clients of this machine may call, in lower case
     */
    public boolean isUnderForeignName(Set<String> allowedHosts) {
        String name = hostName();
        return !isLoopbackName(name) && !allowedHosts.contains(name) && mayBeLocal();
    }

    /** The usual names need no pattern, which matters because every request is checked. */
    private static boolean isLoopbackName(String name) {
        return name.equals("localhost")
                || name.equals("127.0.0.1")
                || LOOPBACK_ADDRESS.matcher(name).matches();
    }

    /** Whether the host is an IP address, which involves no DNS. */
    public boolean namesAddress() {
        String name = hostName();
        try {
            InetAddress.ofLiteral(
                    name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The host in lower case, without its port; an IPv6 address keeps its brackets. */
    public String hostName() {
        int bracket = host.lastIndexOf(']');
        int colon = host.indexOf(':', Math.max(bracket, 0));
        return (colon < 0 ? host : host.substring(0, colon)).toLowerCase(Locale.ROOT);
    }
}
