package dev.rensa.node.peer.link;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.work.Work;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The information that a peer sent in the handshake.
 *
 * @param name display name, at most 64 characters, printable ASCII
 * @param agent software and version, at most 64 characters, printable ASCII
 * @param listenAddress where others can reach it, if it listens
 * @param tip its canonical tip at the time
 * @param work cumulative work of that tip
 */
public record PeerInfo(
        NodeKey key,
        String name,
        String agent,
        boolean outbound,
        PeerAddress remoteAddress,
        Optional<PeerAddress> listenAddress,
        long height,
        BlockHash tip,
        Work work) {

    /** P-26: the agent of a program that only fetches the genesis. */
    public static final String VISITOR_AGENT = "rensa-join";

    /** Nodes of 0.8 use signs of life, pushes and invitations only with a peer that names them (P-26, P-28, P-30). */
    private static final String FEATURES = " link/1 push/1 join/1";

    private static final String RULES = " rules/";
    private static final Pattern VERSION = Pattern.compile("[1-9][0-9]{0,8}");

    /** The agent of this program. It names the known rules, because released nodes accept no new field in a hello. */
    public static String agentOf(String software) {
        return software + FEATURES + RULES + RulesVersion.NEWEST;
    }

    /** Whether the peer has no chain yet, and only fetches the genesis. */
    public boolean isVisitor() {
        return !outbound && agent.equals(VISITOR_AGENT);
    }

    /** The newest version of the rules that the peer knows. */
    public int knownRules() {
        int at = agent.lastIndexOf(RULES);
        String version = at < 0 ? "" : agent.substring(at + RULES.length());
        return VERSION.matcher(version).matches() ? Integer.parseInt(version) : RulesVersion.COIN;
    }
}
