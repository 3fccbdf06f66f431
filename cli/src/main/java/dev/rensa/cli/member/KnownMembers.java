package dev.rensa.cli.member;

import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.ValidatorKeyText;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What one node answers to {@code GET /members}. */
public record KnownMembers(JsonObject json) {

    public static KnownMembers of(NodeSession.Reached node) {
        return new KnownMembers(node.ask(HttpCall.get("members")));
    }

    /**
     * The key that a vote means, in hexadecimal digits. A name counts if it is in the nodes' lists. Without any list, it
     * may be the name of a node that the operator has addressed. A peer's claim never counts.
     */
    public static String keyOf(String word, List<NodeSession.Reached> nodes) {
        if (isKey(word)) {
            return parseKey(word).toHex();
        }
        List<KnownMembers> lists = NodeSession.validators(nodes).stream()
                .map(KnownMembers::of)
                .filter(KnownMembers::hasList)
                .toList();
        Map<String, Set<String>> keysByName = new TreeMap<>();
        if (lists.isEmpty()) {
            nodes.forEach(node -> keysByName
                    .computeIfAbsent(node.name(), _ -> new HashSet<>())
                    .add(node.key()));
        }
        lists.stream()
                .flatMap(list -> list.all().stream())
                .filter(member -> member.has("name"))
                .forEach(member -> keysByName
                        .computeIfAbsent(member.text("name"), _ -> new HashSet<>())
                        .add(member.text("nodeKey")));
        Set<String> keys = keysByName.get(word);
        if (keys == null) {
            throw CommandFailure.usage("'" + word + "' is not the name of one of the "
                    + (lists.isEmpty() ? "reached nodes, " : "listed members, ")
                    + String.join(", ", keysByName.keySet())
                    + (lists.isEmpty() ? ". Give its key instead." : ". Add its line first, or give its key."));
        }
        if (keys.size() > 1) {
            throw CommandFailure.usage("The nodes know different keys for '" + word + "'. Give the key instead.");
        }
        return keys.iterator().next();
    }

    /** A damaged key counts too, so that the error can say what is wrong with it. */
    static boolean isKey(String word) {
        return word.matches(TextFormats.HASH)
                || (!MemberLine.isName(word) && word.toLowerCase(Locale.ROOT).startsWith("validator1"));
    }

    static PublicKey parseKey(String word) {
        try {
            return word.matches(TextFormats.HASH)
                    ? PublicKey.fromHex(word.toLowerCase(Locale.ROOT))
                    : ValidatorKeyText.parse(word);
        } catch (InvalidMemberException e) {
            throw CommandFailure.usage(e.getMessage());
        }
    }

    public boolean hasList() {
        return json.flag("listed");
    }

    List<JsonObject> all() {
        return json.list("members", member -> member);
    }

    Optional<JsonObject> find(String key) {
        return all().stream()
                .filter(member -> member.text("nodeKey").equals(key))
                .findFirst();
    }

    public Optional<String> nameOf(String key) {
        return find(key).flatMap(member -> member.findText("name"));
    }

    /** What the removal of a validator does to its access; empty if the network is open to all. */
    public Optional<String> afterRemoval(String key) {
        if (hasList()) {
            return Optional.of("When the vote has passed, every node with a list of members cuts it off.");
        }
        return find(key)
                .filter(member -> json.flag("restricted") && member.flag("permitted"))
                .map(_ -> "After its removal it can still connect, and read every block. To end that, delete its key"
                        + " from rensa.peer.allowed-keys at every node, and restart them.");
    }
}
