package dev.rensa.node.api;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.List;
import java.util.Objects;

/** The problems of requests that only the state of the node can reveal. */
final class RequestChecks {

    private RequestChecks() {}

    /**
     * Reads an address.
     *
     * @throws ProblemException with what is wrong with it
     */
    static PublicKey account(String address, String prefix) {
        try {
            return Address.parse(address, prefix).key();
        } catch (InvalidAddressException e) {
            throw new ProblemException(
                    RejectionReason.INVALID_ADDRESS, Objects.requireNonNullElse(e.getMessage(), "not an address"));
        }
    }

    /** Splits a list of addresses, which are not checked yet. */
    static List<String> addresses(String list) {
        List<String> addresses = List.of(list.split(",", -1));
        if (addresses.size() > NodeParameters.MAX_ADDRESSES) {
            throw malformed(
                    "`addresses` has " + addresses.size() + " entries: give at most " + NodeParameters.MAX_ADDRESSES);
        }
        return addresses;
    }

    static NodeKey nodeKey(String text) {
        try {
            return NodeKey.parse(text);
        } catch (InvalidMemberException e) {
            throw malformed(e.getMessage());
        }
    }

    static ProblemException malformed(String detail) {
        return new ProblemException(RejectionReason.MALFORMED_REQUEST, detail);
    }

    static ProblemException stillImporting() {
        return new ProblemException(
                RejectionReason.NOT_READY,
                "this node is still importing the accounts of a snapshot (see /status): use another node");
    }

    static ProblemException notFound(String detail) {
        return new ProblemException(RejectionReason.NOT_FOUND, detail);
    }
}
