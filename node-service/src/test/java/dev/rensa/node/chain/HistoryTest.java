package dev.rensa.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.maintenance.FinalChain;
import dev.rensa.node.quorum.finality.FinalityReader;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Block n is dated n seconds after the start, and has one payment. Block 2 adds a validator. */
class HistoryTest {

    private final InMemoryStorage storage = new InMemoryStorage();
    private FinalChain node = open().grow(1).addValidator().grow(298);

    @Test
    void shouldGiveUpTheBlocksUpToTheLastCheckpointBeforeTheWindow() {
        TransactionId deleted = payment(100);
        TransactionId kept = payment(101);

        node.chain().history().giveUpBefore(FinalChain.START_MILLIS + 104_500, Long.MAX_VALUE);

        // Readers see the result at once, and the store is consistent after each step and restart.
        do {
            node = open();
            assertThat(node.chain().baseHeight()).isEqualTo(100);
            assertThat(node.chain().canonicalHash(99)).isEmpty();
            assertThat(node.chain().canonicalHash(100).flatMap(node.chain()::block))
                    .isEmpty();
            assertThat(node.chain().position(deleted)).isEmpty();
            assertThat(node.chain().position(kept)).isPresent();
            StoreAudit.check(node.chain(), storage);
        } while (node.chain().history().step());
        assertThat(node.chain().atHead(HeadState::snapshotMillis)).contains(OptionalLong.empty());
    }

    @Test
    void shouldKeepAsManyRowsInEachWindow() {
        assertThat(node.pruneBelow(101)).as("steps").isGreaterThan(2);
        node.grow(80).pruneBelow(181);
        Map<Column, Integer> before = StoreAudit.rows(storage);

        node.grow(80).pruneBelow(261);

        assertThat(StoreAudit.rows(storage)).isEqualTo(before);
    }

    @Test
    void shouldProveEveryKeptPaymentWithFewHeaders() throws InvalidReceiptException {
        node.pruneBelow(51);

        FinalityReader reader = new FinalityReader(node.chain(), node.consensus());
        for (long height = 51; height <= 300; height += 3) {
            Receipt receipt = reader.receipt(block(height), 0).orElseThrow();
            assertThat(receipt.verify(node.chain().genesis()).height()).isEqualTo(height);
            assertThat(receipt.headers()).hasSizeLessThanOrEqualTo(16);
        }
        // Of the blocks 51 to 172, those at 64, 80, … 160 keep a certificate.
        assertThat(reader.certificates(51)).hasSize(7 + 128);
        assertThat(StoreAudit.rows(storage)).containsEntry(Column.CHILDREN, 1 + 128);
    }

    @Test
    void shouldKeepTheCertificatesOfANodeThatHasFew() {
        FinalChain follower = new FinalChain("history", RulesVersion.REFUNDS);
        for (long end : List.of(70L, 300L)) {
            List<BlockHeader> page = node.chain().headersAfter(follower.chain().locator(), (int)
                    (end - follower.chain().bestHeader().height()));
            follower.consensus().offer(node.consensus().certificatesFor(page));
            follower.chain().acceptHeaders(page, 0);
        }
        LongStream.rangeClosed(1, 300).forEach(height -> follower.chain().acceptBlock(block(height), 0));

        follower.pruneBelow(0);

        assertThat(follower.source().certificates(1)).hasSize(3);
    }

    @Test
    void shouldKeepWhatABackupLacksAndWhatPeersNeed() {
        node.chain().history().waitForBackup(OptionalLong.of(44));
        node = open();
        node.pruneBelow(300);
        assertThat(node.chain().baseHeight()).isEqualTo(40);

        node.chain().history().waitForBackup(OptionalLong.empty());
        node.chain().history().giveUpBefore(Long.MAX_VALUE, 60);
        assertThat(node.chain().baseHeight()).isEqualTo(60);

        node.pruneBelow(300);
        assertThat(node.chain().baseHeight()).isEqualTo(170);
    }

    @Test
    void shouldStillLeadJoinersToItsTrustedBlock() {
        TrustedBlock trusted = new TrustedBlock(13, block(13).hash());
        node.consensus().trust(trusted);
        node.pruneBelow(101);
        FinalChain joiner = new FinalChain("history", RulesVersion.REFUNDS);
        joiner.consensus().trust(trusted);

        assertThat(node.chain().proveBase(295, 13).flatMap(joiner.consensus().bases()::verify))
                .isPresent();
        assertThat(node.chain().proveBase(295, 14)).isEmpty();
    }

    @Test
    void shouldChangeNothingWhileAnEarlierReleaseCanOpenTheStore() {
        InMemoryStorage disk = new InMemoryStorage();
        FinalChain released = new FinalChain("history", RulesVersion.ASSETS, disk).grow(150);
        Map<Column, Integer> before = StoreAudit.rows(disk);

        released.pruneBelow(150);

        assertThat(StoreAudit.rows(disk)).isEqualTo(before);
    }

    private FinalChain open() {
        return new FinalChain("history", RulesVersion.REFUNDS, storage);
    }

    private Block block(long height) {
        return node.chain().canonicalHash(height).flatMap(node.chain()::block).orElseThrow();
    }

    private TransactionId payment(long height) {
        return block(height).transactions().getFirst().id();
    }
}
