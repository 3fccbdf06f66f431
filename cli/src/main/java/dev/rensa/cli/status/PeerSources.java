package dev.rensa.cli.status;

import dev.rensa.protocol.api.PeersView.PeerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says how a node has found its peers. */
final class PeerSources {

    private static final Map<String, String> PHRASES = Map.of(
            "dns", "by DNS",
            "probe", "by TCP probing",
            "static", "in its configured list",
            "members", "in its list of members",
            "multicast", "by multicast",
            "exchange", "through another peer",
            "remembered", "at a saved address");

    private PeerSources() {}

    /** One sentence for all peers with the same sources. */
    static List<String> sentences(String node, List<PeerView> peers, Set<String> localKeys) {
        Map<String, List<String>> namesByPhrase = new TreeMap<>();
        for (PeerView peer : peers) {
            namesByPhrase
                    .computeIfAbsent(phrase(peer.foundBy()), _ -> new ArrayList<>())
                    .add(name(peer, localKeys));
        }
        return namesByPhrase.entrySet().stream()
                .map(group -> sentence(node, group.getValue(), group.getKey()))
                .toList();
    }

    private static String name(PeerView peer, Set<String> localKeys) {
        return Objects.requireNonNullElse(
                peer.member(),
                localKeys.contains(peer.nodeKey())
                        ? peer.name()
                        : "a node that calls itself \"" + peer.name().replace('"', '\'') + "\"");
    }

    private static String phrase(List<String> sources) {
        return sources.stream()
                .map(source -> PHRASES.getOrDefault(source, "by " + source))
                .collect(Collectors.joining(" and "));
    }

    private static String sentence(String node, List<String> peers, String phrase) {
        String names = peers.stream().sorted().collect(Collectors.joining(", "));
        return phrase.isEmpty()
                ? "%s was found by %s.".formatted(node, names)
                : "%s found %s %s.".formatted(node, names, phrase);
    }
}
