package dev.rensa.transport;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The proxy that the environment names for a URL.
 *
 * @param variable the one that names it
 * @param authorization the value of {@code Proxy-Authorization}, if it has a user
 */
record ChosenProxy(String variable, InetSocketAddress address, Optional<String> authorization) {

    private static final Pattern FORM = Pattern.compile("(?i)(?:([a-z0-9]+)://)?(?:(.*)@)?([^@]*)");

    /** The default of curl. */
    private static final int DEFAULT_PORT = 1080;

    /** Unlike curl, it never sends plain HTTP for this machine to a proxy: the proxy would see the key, and miss the service. */
    static Optional<ChosenProxy> of(HostUrl url, RouteVariables variables) {
        return variableFor(url, variables)
                .map(name -> parse(name, variables.get(name).orElseThrow().strip()));
    }

    /** The variable that names a proxy for a URL, whatever its value is. */
    static Optional<String> variableFor(HostUrl url, RouteVariables variables) {
        String exceptions =
                variables.get("no_proxy").or(() -> variables.get("NO_PROXY")).orElse("");
        if ((url.isLoopback() && !url.isTls())
                || Stream.of(exceptions.split("[,\\s]+")).anyMatch(entry -> covers(entry, url))) {
            return Optional.empty();
        }
        // Web servers let any client set HTTP_PROXY for their scripts, so curl ignores it.
        List<String> names = url.isTls()
                ? List.of("https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY")
                : List.of("http_proxy", "all_proxy", "ALL_PROXY");
        return names.stream().filter(name -> variables.get(name).isPresent()).findFirst();
    }

    /** No message quotes the value, because it may contain a password. */
    private static ChosenProxy parse(String variable, String value) {
        Matcher parts = FORM.matcher(value);
        try {
            if (parts.matches() && (parts.group(1) == null || parts.group(1).equalsIgnoreCase("http"))) {
                HostUrl proxy = HostUrl.parse("http://" + parts.group(3));
                return new ChosenProxy(
                        variable,
                        InetSocketAddress.createUnresolved(
                                proxy.host(), proxy.port() < 0 ? DEFAULT_PORT : proxy.port()),
                        Optional.ofNullable(parts.group(2)).map(ChosenProxy::basic));
            }
        } catch (IllegalArgumentException e) {
            // Answered below, like another scheme.
        }
        throw RouteException.misconfigured(
                variable + " must look like http://proxy:3128 or http://user:password@proxy:3128."
                        + " Other kinds of proxy, such as SOCKS, are not supported. To connect directly, add the host to no_proxy.");
    }

    private static String basic(String userInfo) {
        // In a URL, a plus sign is no space.
        String plain = URLDecoder.decode(userInfo.replace("+", "%2B"), StandardCharsets.UTF_8);
        String pair = userInfo.contains(":") ? plain : plain + ":";
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    /** An entry of no_proxy is {@code *}, a domain with its subdomains, an address, or a range such as 10.0.0.0/8. */
    private static boolean covers(String entry, HostUrl url) {
        if (entry.equals("*")) {
            return true;
        }
        Optional<InetAddress> address = url.literal();
        if (address.isPresent()) {
            return contains(entry, address.get().getAddress());
        }
        String domain = entry.toLowerCase(Locale.ROOT).replaceAll("^\\.|\\.$", "");
        return ("." + url.name()).endsWith("." + domain);
    }

    private static boolean contains(String range, byte[] address) {
        String[] parts = range.split("/(?=[0-9]{1,3}$)", 2);
        int bits = Byte.SIZE * address.length;
        int free = parts.length == 1 ? 0 : bits - Integer.parseInt(parts[1]);
        return HostUrl.literal(parts[0])
                .map(InetAddress::getAddress)
                .filter(first -> first.length == address.length && free >= 0)
                .filter(first ->
                        new BigInteger(1, first).xor(new BigInteger(1, address)).bitLength() <= free)
                .isPresent();
    }
}
