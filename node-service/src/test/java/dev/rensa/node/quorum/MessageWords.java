package dev.rensa.node.quorum;

import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.stream.Collectors;

/** Messages of the consensus in few words, for traces. */
public final class MessageWords {

    private MessageWords() {}

    public static String of(Message.Consensus message) {
        return switch (QuorumMessage.of(message)) {
            case QuorumMessage.Votes(var votes) ->
                votes.stream()
                        .map(vote -> of(vote.statement()) + " by " + shorten(vote.validator()))
                        .collect(Collectors.joining(", "));
            case QuorumMessage.Certificates(var certificates) ->
                certificates.stream()
                        .map(certificate -> "quorum: " + of(certificate.statement()))
                        .collect(Collectors.joining(", "));
            case QuorumMessage.GetProposal(var block) -> "proposal? " + shorten(block);
            case QuorumMessage.Position position -> position.toString();
            case QuorumMessage.Armed(var signals) ->
                signals.stream()
                        .map(signal -> shorten(signal.validator()) + " armed for " + signal.rules())
                        .collect(Collectors.joining(", "));
            case QuorumMessage.LabTime time -> time.toString();
            case QuorumMessage.Unreached(var keys) ->
                "no link to " + keys.stream().map(MessageWords::shorten).toList();
        };
    }

    private static String of(VoteStatement statement) {
        return statement.kind() + " " + statement.slot() + " " + shorten(statement.block());
    }

    private static String shorten(Object hash) {
        return hash.toString().substring(0, 8);
    }
}
