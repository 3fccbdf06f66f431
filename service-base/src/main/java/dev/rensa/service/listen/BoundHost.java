package dev.rensa.service.listen;

import dev.rensa.host.HostAddresses;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Chooses the address at which a service listens for a configured host. A name gives only its first address, because a
 * further one may be public, as IPv6 addresses often are. Thread-safe.
 */
public final class BoundHost {

    private final Supplier<List<InetAddress>> lookUp;
    private final Predicate<InetAddress> isPresent;
    private volatile Optional<InetAddress> chosen = Optional.empty();

    public BoundHost(String host) {
        this(() -> HostAddresses.resolve(host), HostAddresses::has);
    }

    BoundHost(Supplier<List<InetAddress>> lookUp, Predicate<InetAddress> isPresent) {
        this.lookUp = lookUp;
        this.isPresent = isPresent;
    }

    /** One address, or none while the name cannot be resolved. Name servers rotate their answers, so a usable choice stays. */
    public List<InetAddress> addresses() {
        List<InetAddress> all = lookUp.get();
        if (all.isEmpty()) {
            return all;
        }
        InetAddress first = all.getFirst();
        InetAddress next = chosen.filter(all::contains)
                .filter(isPresent)
                // IPv4 comes first, and a machine may get it after IPv6.
                .filter(former -> former.getClass() == first.getClass())
                .orElse(first);
        chosen = Optional.of(next);
        return List.of(next);
    }
}
