package dev.rensa.node.simulation;

import static dev.rensa.protocol.quorum.VoteKind.FINALIZE;
import static dev.rensa.protocol.quorum.VoteKind.NOTARIZE;
import static dev.rensa.protocol.quorum.VoteKind.SKIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.FaultyStorage;
import dev.rensa.node.chain.StoreAudit;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.money.Amount;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps that a block costs one validator, and what their saving must not change. */
class BlockCostTest {

    private final LoneValidator scene = new LoneValidator();
    private final SimulatedNode node = scene.node;
    private final FaultyStorage disk = node.storage();
    private final long slot = node.slot();

    @Test
    void shouldWriteOnceForEachVoteAndOnceForTheBlock() {
        long commits = disk.storedCommits();
        long syncs = disk.syncs();

        Block block = scene.propose(paying(1));
        scene.decide(slot, NOTARIZE, block.hash());
        scene.decide(slot, FINALIZE, block.hash());

        assertThat(node.chain().head().hash()).isEqualTo(block.hash());
        assertThat(disk.storedCommits()).isEqualTo(commits + 3);
        assertThat(disk.syncs()).isEqualTo(syncs + 3);
    }

    @Test
    void shouldKeepAFinalBlockThroughAPowerFailure() {
        Block block = scene.propose(paying(1));
        scene.decide(slot, FINALIZE, block.hash());

        scene.restartAfterPowerFailure();

        assertThat(node.chain().head().hash()).isEqualTo(block.hash());
        StoreAudit.check(node.chain(), disk);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHaveAllOrNothingOfAFinalBlockAfterACrash(boolean isStored) {
        Block block = scene.propose(paying(1));
        disk.failAfter(0, isStored);

        scene.decide(slot, FINALIZE, block.hash());
        node.start();

        assertThat(node.height()).isEqualTo(isStored ? 1 : 0);
        assertThat(node.hasAllBodies()).isTrue();
        assertThat(node.epoch().tip()).isEqualTo(node.chain().head().hash());
        StoreAudit.check(node.chain(), disk);
    }

    @Test
    void shouldApplyTheBlockOfTheNextSlotAfterASkip() {
        Amount before = balance();
        scene.propose(paying(1));
        scene.decide(slot, SKIP, BlockHash.ZERO);

        scene.decide(slot + 1, FINALIZE, scene.propose(paying(20)).hash());

        assertThat(balance()).isEqualTo(before.plus(Amount.ofMon(20)));
    }

    private Block paying(long mon) {
        return scene.block(0, List.of(scene.peer.payment(node, Amount.ofMon(mon))));
    }

    private Amount balance() {
        return node.chain().account(Money.account(1).publicKey()).balance();
    }
}
