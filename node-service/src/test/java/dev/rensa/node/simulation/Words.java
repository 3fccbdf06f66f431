package dev.rensa.node.simulation;

import dev.rensa.node.peer.message.Message;
import java.util.Locale;

/** Messages in few words, for the trace. A message without a case of its own appears by name. */
final class Words {

    private Words() {}

    static String of(Message message) {
        return switch (message) {
            case Message.AnnounceTip tip ->
                "tip " + tip.header().height() + " " + shorten(tip.header().hash());
            case Message.GetHeaders question ->
                "headers? behind " + shorten(question.locator().getFirst());
            case Message.Headers answer -> "headers " + answer.headers().size();
            case Message.GetBodies question ->
                "bodies? " + question.hashes().size() + " from "
                        + shorten(question.hashes().getFirst());
            case Message.Bodies answer -> "bodies " + answer.bodies().size();
            case Message.AnnounceTransactions told -> "ids " + told.ids().size();
            case Message.GetTransactions question ->
                "transactions? " + question.ids().size();
            case Message.Transactions sent ->
                "transactions " + sent.transactions().size() + " "
                        + shorten(sent.transactions().getFirst().id());
            case Message.TransactionsGone told -> "gone " + told.ids().size();
            case Message.WantRelay choice -> "relay " + choice.wanted();
            case Message.CompactBlock block ->
                "compact " + shorten(block.header().hash()) + " " + block.ids().size() + " and "
                        + block.prefilled().size();
            case Message.GetBlockTransactions question ->
                "missing? " + question.indexes().size() + " of " + shorten(question.block());
            case Message.BlockTransactions answer ->
                "missing " + answer.transactions().size() + " of " + shorten(answer.block());
            case Message.Past answer -> "past of " + answer.page().remaining() + " bytes";
            case Message.GetBase question -> "base? for " + question.trustedHeight();
            case Message.Base answer -> "base of " + answer.proof().remaining() + " bytes";
            case Message.GetStateRoots question -> "state roots? " + shorten(question.block());
            case Message.StateRoots answer -> "state roots " + answer.pages().size();
            case Message.GetStateChunk question -> "state? " + question.count() + " from " + question.first();
            case Message.StateChunk answer -> "state " + answer.buckets().size() + " from " + answer.first();
            case Message.Consensus consensus -> dev.rensa.node.quorum.MessageWords.of(consensus);
            case Message.Peers told -> "peers " + told.addresses().size();
            default -> message.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        };
    }

    static String shorten(Object hash) {
        return hash.toString().substring(0, 8);
    }
}
