package dev.rensa.cli.local;

import dev.rensa.host.HostAddresses;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * What connects a folder with other machines. It is stored in a file of its own.
 */
public record OutsideLinks(Map<LinkEntry, String> entries) {

    public static final OutsideLinks NONE = new OutsideLinks(Map.of());

    public OutsideLinks {
        entries = Map.copyOf(entries);
    }

    static OutsideLinks read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return NONE;
        }
        Map<String, String> lines = DurableFiles.readProperties(file);
        OutsideLinks links = NONE;
        for (LinkEntry entry : LinkEntry.values()) {
            links = links.with(entry, lines.get(entry.word()));
        }
        return links;
    }

    void write(Path file) throws IOException {
        if (!equals(read(file))) {
            Properties lines = new Properties();
            entries.forEach((entry, value) -> lines.setProperty(entry.word(), value));
            StringWriter text = new StringWriter();
            lines.store(text, " The options of ./rensa up that concern other machines");
            DurableFiles.write(file, text.toString());
        }
    }

    public Optional<String> find(LinkEntry entry) {
        return Optional.ofNullable(entries.get(entry));
    }

    public boolean has(LinkEntry entry) {
        return entries.containsKey(entry);
    }

    /** Null removes the entry. */
    public OutsideLinks with(LinkEntry entry, @Nullable Object value) {
        Map<LinkEntry, String> changed = new HashMap<>(entries);
        if (value == null) {
            changed.remove(entry);
        } else {
            changed.put(entry, value.toString());
        }
        return new OutsideLinks(changed);
    }

    /** The value of {@code rensa.peer.host} for node-1. Behind a router, only a closed network opens all addresses unasked. */
    Optional<String> peerHost(boolean isClosed) {
        return find(LinkEntry.LISTEN).map(host -> {
            if (host.equals("localhost")) {
                return NetworkSettings.HOST;
            }
            boolean needsAll = HostAddresses.literal(host)
                    .map(address -> isClosed && !HostAddresses.has(address))
                    .orElse(true);
            return needsAll || host.equals(entries.get(LinkEntry.LISTEN_EVERYWHERE)) ? wildcard(host) : host;
        });
    }

    /** The value of {@code rensa.serve.host}. */
    Optional<String> serveHost() {
        return find(LinkEntry.SERVE)
                .map(host -> host.equals(entries.get(LinkEntry.SERVE_EVERYWHERE)) ? wildcard(host) : host);
    }

    private static String wildcard(String host) {
        return host.contains(":") ? "::" : "0.0.0.0";
    }

    /** Whether nodes on other machines may belong to the network. */
    public boolean isShared() {
        return has(LinkEntry.NETWORK) || has(LinkEntry.LISTEN);
    }
}
