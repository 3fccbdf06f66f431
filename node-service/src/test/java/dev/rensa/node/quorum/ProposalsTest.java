package dev.rensa.node.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.TestNetwork;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.gossip.OpenRebuilds;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProposalsTest {
    private static final TestNetwork NETWORK = TestNetwork.ofAccounts(3, 3);

    /** Longer than any pause between two requests for a block. */
    private static final long LATER_MILLIS = 60_000;

    private final Chain chain = Chain.open(NETWORK.genesis(), new InMemoryStorage(), 100);
    private final RecordingLink link = new RecordingLink();
    private final List<Block> arrived = new ArrayList<>();
    private final Proposals proposals = new Proposals(
            _ -> {},
            new OpenRebuilds((_, _) -> () -> {}, () -> 0, () -> false),
            new Random(1),
            (block, _) -> arrived.add(block),
            () -> {});

    /** The node penalises a peer for a response that is not accepted. */
    @Test
    void shouldAcceptBothResponsesToARepeatedIncompleteProposal() {
        Block block = blockWith(NETWORK.transfer(1, 0, TestNetwork.account(2), 5, 1));
        Message.CompactBlock compact = proposals.compact(block, chain.head());
        proposals.received(link, compact);
        fetch(block, 0);
        fetch(block, LATER_MILLIS);
        proposals.received(link, compact);
        fetch(block, LATER_MILLIS);
        Message.GetBlockTransactions request = new Message.GetBlockTransactions(block.hash(), List.of(0));
        assertThat(link.sent).containsExactly(request, request);
        Message.BlockTransactions response = Proposals.answer(request, block);

        assertThat(proposals.received(link, response)).as("first response").isTrue();
        assertThat(proposals.received(link, response)).as("second response").isTrue();
        assertThat(proposals.received(link, response))
                .as("unrequested response")
                .isFalse();
        assertThat(arrived).containsExactly(block);
    }

    private void fetch(Block block, long nowMillis) {
        proposals.fetch(List.of(block.hash()), chain.head().hash(), nowMillis, _ -> {});
    }

    private Block blockWith(Transaction transaction) {
        List<Transaction> transactions = List.of(transaction);
        BlockHeader header = new BlockHeader(
                1,
                chain.head().hash(),
                Block.transactionsRoot(transactions),
                Hash.ZERO,
                TestNetwork.START_MILLIS + TestNetwork.SPACING_MILLIS,
                TestNetwork.EASIEST,
                TestNetwork.account(1),
                0);
        return new Block(header, transactions);
    }
}
