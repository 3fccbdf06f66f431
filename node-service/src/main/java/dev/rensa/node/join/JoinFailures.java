package dev.rensa.node.join;

import dev.rensa.node.maintenance.MaintenanceException;
import dev.rensa.node.maintenance.ResultCode;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.protocol.verdict.Rejection;

/** The code and the sentences for each way in which joining with a text fails. */
record JoinFailures(JoinText text) {

    private static final String NEW_TEXT = " Ask for a new join text.";

    /** The handshake has failed, or the connection has ended. */
    MaintenanceException ended(Rejection why, PublicKey ownKey) {
        return switch (why.reason()) {
            case UNREACHABLE, TIMED_OUT, SHUTTING_DOWN ->
                failure(
                        ResultCode.PEER_UNREACHABLE,
                        "cannot be reached: " + why.detail() + ". Check that it runs, that it still has this address,"
                                + " and that no firewall blocks the port.");
            case NODE_KEY_NOT_ALLOWED ->
                failure(
                        ResultCode.JOIN_REFUSED,
                        "belongs to a closed network, and does not permit the key " + ValidatorKeyText.of(ownKey)
                                + ". Its operator must add that key first.");
            case TOO_MANY_PEERS, ALREADY_CONNECTED, BANNED, CUT_BY_LAB ->
                failure(ResultCode.PEER_BUSY, "refuses for now: " + why.reason().code() + ". Try again later.");
            case WRONG_GENESIS ->
                failure(
                        ResultCode.WRONG_NETWORK,
                        "belongs to another network: its hash is not "
                                + text.network().toHex() + ", or its peer group differs." + NEW_TEXT);
            case TLS_FAILED ->
                failure(
                        ResultCode.TLS_FAILED,
                        "makes no encrypted link: " + why.detail() + ". It may demand a certificate (rensa.peer.tls),"
                                + " or another program has its port.");
            case SELF_CONNECTION ->
                failure(ResultCode.FAILED, "has this node's own key. Each node needs a key of its own.");
            case PROTOCOL_VERSION_MISMATCH, UNKNOWN_VERSION -> tooNew();
            default -> wrongAnswer(why.detail());
        };
    }

    MaintenanceException otherKey(PublicKey found) {
        return failure(
                ResultCode.OTHER_PEER_KEY,
                "has the key " + ValidatorKeyText.of(found) + ", but the join text names "
                        + ValidatorKeyText.of(text.nodeKey()) + ". Another node has that address now." + NEW_TEXT);
    }

    MaintenanceException tooNew() {
        return failure(ResultCode.FAILED, "needs a later release than this one. Upgrade this program.");
    }

    MaintenanceException otherHistory(long height) {
        return failure(
                ResultCode.OTHER_HISTORY,
                "does not have block " + height + " of the join text. A restore may have given that block up, or the"
                        + " node is still catching up." + NEW_TEXT);
    }

    MaintenanceException wrongAnswer(String why) {
        return failure(ResultCode.WRONG_ANSWER, "sent a wrong answer: " + why + ". Join through another node.");
    }

    private MaintenanceException failure(ResultCode code, String rest) {
        return new MaintenanceException(code, "The node at " + text.peer() + " " + rest);
    }
}
