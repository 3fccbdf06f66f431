package dev.rensa.service.node;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Where a service looks for nodes: a static list, and names of which every A and AAAA record is a node. Names are
 * resolved at each call, because pods change their addresses. Used by one thread at a time.
 */
public final class NodeSources {

    /** Maximum number of addresses that are used. */
    public static final int MAX_ADDRESSES = 128;

    /** How a name becomes addresses; {@link InetAddress#getAllByName} outside of tests. */
    @FunctionalInterface
    public interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    /** The result of the last request to an address. */
    public enum Contact {
        NOT_ASKED,
        ANSWERED,
        FAILED
    }

    private static final Logger LOG = Logger.getLogger(NodeSources.class);

    private final List<URI> fixed;
    private final List<HostPort> names;
    private final List<HostPort> fallbackNames;
    private final Resolver resolver;
    private final Map<HostPort, List<URI>> lastGood = new HashMap<>();
    private final Map<String, String> troubles = new ConcurrentHashMap<>();

    private boolean fallingBack;

    private record HostPort(String host, int port) {
        String text() {
            return host + ":" + port;
        }
    }

    /**
     * Sources to ask.
     *
     * @param settings prefix of the settings that messages name
     * @param fixed base addresses of nodes, http or https
     * @param dnsNames host:port, where the port is that of the nodes' REST
     * @param fallbackDnsNames host:port too, used from when all other addresses have failed until one answers
     * @throws IllegalArgumentException if one is invalid; the message names it
     */
    public NodeSources(
            String settings, List<URI> fixed, List<String> dnsNames, List<String> fallbackDnsNames, Resolver resolver) {
        this.fixed = fixed.stream().map(url -> requireBase(settings, url)).toList();
        this.names = dnsNames.stream()
                .map(name -> parse(settings + ".dns-names", name))
                .toList();
        this.fallbackNames = fallbackDnsNames.stream()
                .map(name -> parse(settings + ".fallback-dns-names", name))
                .toList();
        this.resolver = resolver;
    }

    /** The addresses that need no resolving. */
    public List<URI> fixed() {
        return fixed;
    }

    /** Every address, each once. A name that does not resolve at the moment keeps the addresses it had. May block. */
    public Set<URI> addresses(Function<URI, Contact> lastContact) {
        Set<URI> addresses = withNames(fixed, names);
        List<Contact> contacts = addresses.stream().map(lastContact).toList();
        fallingBack = !contacts.contains(Contact.ANSWERED) && (fallingBack || !contacts.contains(Contact.NOT_ASKED));
        if (fallingBack) {
            return withNames(addresses, fallbackNames);
        }
        fallbackNames.forEach(name -> troubles.remove(name.text()));
        return addresses;
    }

    private Set<URI> withNames(Collection<URI> known, List<HostPort> more) {
        return Stream.concat(known.stream(), more.stream().flatMap(name -> resolve(name).stream()))
                .distinct()
                .limit(MAX_ADDRESSES)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The names that did not resolve last time, each with a message why. */
    public Map<String, String> troubles() {
        return Map.copyOf(troubles);
    }

    private List<URI> resolve(HostPort name) {
        String key = name.text();
        try {
            List<URI> addresses = Arrays.stream(resolver.resolve(name.host()))
                    .map(address -> toBase(address, name.port()))
                    .toList();
            lastGood.put(name, addresses);
            if (troubles.remove(key) != null) {
                LOG.infof("The name %s resolves again", name.host());
            }
        } catch (UnknownHostException e) {
            String trouble = "the name " + name.host() + " does not resolve; it is looked up again every few seconds";
            if (troubles.put(key, trouble) == null) {
                LOG.warnf("No nodes from DNS: %s", trouble);
            }
        }
        return lastGood.getOrDefault(name, List.of());
    }

    private static URI toBase(InetAddress address, int port) {
        String text = address.getHostAddress();
        int zone = text.indexOf('%');
        String host = zone < 0 ? text : text.substring(0, zone);
        return URI.create("http://" + (address instanceof Inet6Address ? "[" + host + "]" : host) + ":" + port);
    }

    private static URI requireBase(String settings, URI url) {
        if (url.getHost() == null || !("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
            throw new IllegalArgumentException(settings + ".nodes: `" + url
                    + "` is not a node's base address; expected a URL such as http://127.0.0.1:8080");
        }
        return url;
    }

    private static HostPort parse(String setting, String name) {
        int colon = name.lastIndexOf(':');
        try {
            int port = Integer.parseInt(name.substring(colon + 1));
            if (colon < 1 || port < 1 || port > 65_535) {
                throw new NumberFormatException(name);
            }
            return new HostPort(name.substring(0, colon), port);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    setting + ": `" + name
                            + "` is not host:port; expected a value such as rensa-node.default.svc.cluster.local:8080",
                    e);
        }
    }
}
