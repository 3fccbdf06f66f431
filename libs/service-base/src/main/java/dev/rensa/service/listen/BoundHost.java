package dev.rensa.service.listen;

import dev.rensa.host.HostAddresses;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Chooses the address at which a service listens for a configured host. A name gives only its first address, because a
 * further one may be public, as IPv6 addresses often are. The first one that the machine has is kept, because the name
 * of a laptop follows it into other networks. Thread-safe.
 */
public final class BoundHost {

    private final Supplier<List<InetAddress>> lookUp;
    private final Predicate<InetAddress> isPresent;
    private volatile Optional<InetAddress> kept = Optional.empty();

    public BoundHost(String host) {
        this(() -> HostAddresses.resolve(host), HostAddresses::has);
    }

    BoundHost(Supplier<List<InetAddress>> lookUp, Predicate<InetAddress> isPresent) {
        this.lookUp = lookUp;
        this.isPresent = isPresent;
    }

    /** One address, or none until the name can be resolved. */
    public List<InetAddress> addresses() {
        List<InetAddress> all = lookUp.get();
        Optional<InetAddress> next = all.stream().findFirst();
        // Without a network, a machine's own name can mean loopback or a link-local address.
        next.filter(first -> !first.isLoopbackAddress() && !first.isLinkLocalAddress() && isPresent.test(first))
                .filter(first -> kept.isEmpty() || isLateIpv4(first, kept.get(), all))
                .ifPresent(first -> kept = Optional.of(first));
        return kept.or(() -> next).stream().toList();
    }

    /** IPv4 comes first, and a machine may get it after IPv6. The former address shows that the network is the same. */
    private boolean isLateIpv4(InetAddress first, InetAddress former, List<InetAddress> all) {
        return first instanceof Inet4Address
                && former instanceof Inet6Address
                && all.contains(former)
                && isPresent.test(former);
    }
}
