package dev.rensa.node.gossip;

import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * The compact form of an outgoing block. All peers get the same short ids, and each gets the transactions that it is
 * known to lack.
 */
final class CompactForm {

    private final ChainHead head;
    private final Block block;
    private final long salt;
    private final TransactionRelay relay;
    private final long[] shortIds;

    /** Indexes of transactions that are so new that a peer may lack them. */
    private final List<Integer> young = new ArrayList<>();

    CompactForm(Block block, ChainHead head, long salt, TransactionRelay relay) {
        this.head = head;
        this.block = block;
        this.salt = salt;
        this.relay = relay;
        this.shortIds = new long[block.transactions().size()];
        ShortIdKey key = ShortIdKey.of(block.hash(), salt);
        for (int place = 0; place < shortIds.length; place++) {
            Transaction transaction = block.transactions().get(place);
            shortIds[place] = key.shortId(transaction.id());
            if (relay.isRecent(transaction.id().prefix())) {
                young.add(place);
            }
        }
    }

    Block block() {
        return block;
    }

    /** Sends it; false if the link takes no more. */
    boolean sendTo(RelayPeer peer) {
        List<Message.Prefilled> prefilled = new ArrayList<>();
        int bytes = 0;
        for (int place : young) {
            Transaction transaction = block.transactions().get(place);
            int needed = Integer.BYTES + transaction.size();
            if (!relay.isKnownTo(peer, transaction.id().prefix())
                    && bytes + needed <= MessageLimits.MAX_PREFILLED_BYTES) {
                bytes += needed;
                prefilled.add(new Message.Prefilled(place, transaction));
            }
        }
        // A validator has requested a burst already, and every other validator would send it once more.
        if (prefilled.size() > OpenRebuilds.FEW && relay.isValidator(peer)) {
            prefilled.clear();
        }
        boolean sent = peer.link()
                .send(new Message.CompactBlock(head.header(), head.work(), salt, without(prefilled), prefilled));
        if (sent) {
            prefilled.forEach(given -> peer.shares(given.transaction().id().prefix()));
        }
        return sent;
    }

    private ShortIds without(List<Message.Prefilled> prefilled) {
        long[] rest = new long[shortIds.length - prefilled.size()];
        int from = 0;
        int to = 0;
        for (Message.Prefilled gap : prefilled) {
            System.arraycopy(shortIds, from, rest, to, gap.index() - from);
            to += gap.index() - from;
            from = gap.index() + 1;
        }
        System.arraycopy(shortIds, from, rest, to, shortIds.length - from);
        return ShortIds.of(rest);
    }
}
