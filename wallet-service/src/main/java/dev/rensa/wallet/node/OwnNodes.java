package dev.rensa.wallet.node;

import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** The nodes that the operator runs. Only they are believed where no proof covers an answer. */
public final class OwnNodes {

    /** Without the setting, only the first node is believed. But each of them may be the operator's. */
    public static final OwnNodes FIRST = new OwnNodes(Set.of(), Set.of(), false, false);

    /** Stands for all nodes that are found by DNS names. */
    private static final String DNS = "dns";

    private static final Logger LOG = Logger.getLogger(OwnNodes.class);

    private final Set<String> named;
    private final Set<String> listed;
    private final boolean hasDns;
    private final boolean usesDns;

    private OwnNodes(Set<String> named, Set<String> listed, boolean hasDns, boolean usesDns) {
        this.named = named;
        this.listed = listed;
        this.hasDns = hasDns;
        this.usesDns = usesDns;
    }

    /** The nodes with these addresses. */
    public static OwnNodes of(String... urls) {
        return new OwnNodes(Set.of(urls), Set.of(urls), false, false);
    }

    /**
     * Reads {@code rensa.wallet.own-nodes}. An entry without a node is left out, because an operator may replace the list
     * of nodes that chart or launcher have written.
     *
     * @param usesDns whether the wallet has DNS names
     * @throws IllegalArgumentException if an entry is neither a URL nor {@code dns}
     */
    public static OwnNodes parse(List<String> setting, List<URI> nodes, boolean usesDns) {
        Set<String> listed = nodes.stream().map(URI::toString).collect(Collectors.toSet());
        Set<String> named = new HashSet<>();
        List<String> entries = setting.stream().map(String::strip).toList();
        for (String entry : entries) {
            if (!entry.equals(DNS) && !entry.matches("https?://.+")) {
                throw new IllegalArgumentException(
                        "rensa.wallet.own-nodes: `" + entry + "` is neither a URL of rensa.wallet.nodes nor `dns`");
            }
            List<String> same = listed.stream()
                    .filter(url -> plain(url).equals(plain(entry)))
                    .toList();
            named.addAll(same);
            if (entry.equals(DNS) ? !usesDns : same.isEmpty()) {
                LOG.warnf("rensa.wallet.own-nodes: `%s` names none of the wallet's nodes, and is left out", entry);
            }
        }
        return new OwnNodes(named, listed, usesDns && entries.contains(DNS), usesDns);
    }

    private static String plain(String url) {
        return url.replaceFirst("/$", "");
    }

    /** Whether all nodes that DNS lists may be own nodes. */
    boolean mayIncludeDns() {
        return isUnknown() ? usesDns : hasDns;
    }

    private boolean isUnknown() {
        return named.isEmpty() && !hasDns;
    }

    boolean isListed(String url) {
        return listed.contains(url);
    }

    /** Takes all nodes of the network, in the order of the settings. */
    Stream<NodeHealth> among(Stream<NodeHealth> nodes) {
        if (isUnknown()) {
            return nodes.limit(1);
        }
        return nodes.filter(each -> listed.contains(each.url()) ? named.contains(each.url()) : hasDns);
    }

    /** The nodes that may be the operator's: all, unless the setting names some. */
    Stream<NodeHealth> possibleAmong(Stream<NodeHealth> nodes) {
        return isUnknown() ? nodes : among(nodes);
    }
}
