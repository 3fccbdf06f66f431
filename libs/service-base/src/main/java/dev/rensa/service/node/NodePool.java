package dev.rensa.service.node;

import dev.rensa.service.node.NodeSources.Contact;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Keeps one client for every address that the sources name. Thread-safe.
 *
 * @param <T> the client of one node
 */
public final class NodePool<T> {

    private final NodeSources sources;
    private final Function<URI, T> factory;
    private final BiConsumer<URI, T> onRemoval;
    private final long keepMillis;
    private final LongSupplier clock;
    private final Map<URI, Entry<T>> entries = new LinkedHashMap<>();
    private volatile List<T> clients = List.of();

    private record Entry<T>(T client, long listedMillis) {}

    /**
     * Creates an empty pool.
     *
     * @param onRemoval closes a client, which {@link #clients()} no longer returns by then
     * @param keep how long an address stays in use after no source lists it
     * @param clock in milliseconds
     */
    public NodePool(
            NodeSources sources,
            Function<URI, T> factory,
            BiConsumer<URI, T> onRemoval,
            Duration keep,
            LongSupplier clock) {
        this.sources = sources;
        this.factory = factory;
        this.onRemoval = onRemoval;
        this.keepMillis = keep.toMillis();
        this.clock = clock;
    }

    /** Starts with the addresses that need no resolving. */
    public synchronized NodePool<T> withFixedAddresses() {
        update(new LinkedHashSet<>(sources.fixed()));
        return this;
    }

    /** Reads the sources again. May block for as long as the system's resolver waits. */
    public synchronized void refresh(Function<T, Contact> lastContact) {
        update(sources.addresses(address -> {
            Entry<T> known = entries.get(address);
            return known == null ? Contact.NOT_ASKED : lastContact.apply(known.client());
        }));
    }

    /** The current clients, at most one per address. Never blocks. */
    public List<T> clients() {
        return clients;
    }

    /** Names in the configuration that do not resolve, each with the reason. */
    public Map<String, String> troubles() {
        return sources.troubles();
    }

    private void update(Set<URI> listed) {
        long now = clock.getAsLong();
        for (URI address : listed) {
            Entry<T> known = entries.get(address);
            entries.put(address, new Entry<>(known == null ? factory.apply(address) : known.client(), now));
        }
        Map<URI, T> removed = new LinkedHashMap<>();
        entries.forEach((address, entry) -> {
            if (!listed.contains(address) && (keepMillis == 0 || now - entry.listedMillis() > keepMillis)) {
                removed.put(address, entry.client());
            }
        });
        entries.keySet().removeAll(removed.keySet());
        // Of two addresses of one node the first is used. It must not be the one that is about to be dropped.
        clients = entries.entrySet().stream()
                .sorted(Comparator.comparing(each -> !listed.contains(each.getKey())))
                .map(each -> each.getValue().client())
                .toList();
        removed.forEach(onRemoval);
    }
}
