package dev.rensa.node.discovery;

import dev.rensa.node.peer.HostLookups;
import dev.rensa.node.peer.message.PeerAddress;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import javax.naming.NamingException;

/**
 * A and AAAA records as the machine resolves them (hosts file and search domains included), SRV records from its DNS
 * servers; or all of them from one given server. Relative names are looked for in the search domains. DNS is queried
 * each time, over TCP where an answer is too long for UDP.
 *
 * <p>Netty's resolver cannot replace this class. It ignores the search domains for SRV records, which the chart's relative
 * name needs, and it does not decode such records.
 *
 * <p>The JVM caches the system's answers by default, and reads the setting once, at its first look-up: set the security
 * properties {@code networkaddress.cache.ttl} and {@code networkaddress.cache.negative.ttl} low before anything else.
 */
public final class SystemNameResolver implements NameResolver {

    /** Four fields: priority, weight, port, target (RFC 2782). */
    private static final int SERVICE_FIELDS = 4;

    private final HostLookups lookups;
    private final Optional<PeerAddress> server;
    private final SearchDomains search;

    /**
     * Asks the given DNS server for everything, or else the system.
     *
     * @param server a literal address and port
     */
    public SystemNameResolver(HostLookups lookups, Optional<PeerAddress> server) {
        this(lookups, server, SearchDomains.of(SearchDomains.SYSTEM_FILE));
    }

    SystemNameResolver(HostLookups lookups, Optional<PeerAddress> server, SearchDomains search) {
        this.lookups = lookups;
        this.server = server;
        this.search = search;
    }

    @Override
    public CompletionStage<List<InetAddress>> addresses(String name) {
        return server.isEmpty()
                ? lookups.addresses(name)
                : lookups.ask(
                        "records of " + name,
                        () -> firstAnswer(name, "A", "AAAA").stream()
                                .map(InetAddress::ofLiteral)
                                .toList());
    }

    @Override
    public CompletionStage<List<PeerAddress>> services(String name) {
        return lookups.ask(
                "services " + name,
                () -> firstAnswer(name, "SRV").stream()
                        .map(record -> List.of(record.split(" ", -1)))
                        .filter(fields -> fields.size() == SERVICE_FIELDS)
                        .sorted(Comparator.comparingInt(fields -> Integer.parseInt(fields.getFirst())))
                        .map(fields -> new PeerAddress(withoutRootDot(fields.get(3)), Integer.parseInt(fields.get(2))))
                        .toList());
    }

    /** Records of the first full name that has any. A server that refuses one name may know the next. */
    private List<String> firstAnswer(String name, String... types) throws NamingException {
        NamingException failure = null;
        for (String full : search.fullNames(name)) {
            try {
                List<String> records = DnsQuery.records(server, full, types);
                if (!records.isEmpty()) {
                    return records;
                }
            } catch (NamingException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return List.of();
    }

    private static String withoutRootDot(String name) {
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }
}
