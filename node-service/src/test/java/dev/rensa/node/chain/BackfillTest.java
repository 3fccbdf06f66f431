package dev.rensa.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.maintenance.FinalChain;
import dev.rensa.node.quorum.finality.FinalityReader;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.state.BucketRoots;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The joiner begins at block 290 of a chain whose block 2 adds a validator, and whose block 10 has an open ballot. */
class BackfillTest {

    private static final PublicKey CANDIDATE = PublicKey.fromHex("55".repeat(32));

    private final FinalChain source = open(new InMemoryStorage())
            .grow(1)
            .addValidator()
            .grow(6)
            .vote(CANDIDATE)
            .grow(286);
    private final InMemoryStorage storage = new InMemoryStorage();
    private FinalChain joiner = open(storage);

    @BeforeEach
    void join() {
        Chain chain = joiner.chain();
        CheckpointState state = source.chain().committedStates().getFirst().state();
        chain.installer()
                .beginAt(source.chain()
                        .proveBase(290, 0)
                        .flatMap(joiner.consensus().bases()::verify)
                        .orElseThrow());
        chain.stateImport().begin(state.block(), state.roots());
        chain.stateImport()
                .store(0, state.buckets(0, BucketRoots.BUCKETS, Long.MAX_VALUE).orElseThrow());
        assertThat(chain.stateImport().prepare() && chain.installer().install()).isTrue();
        joiner.grow(5).pruneBelow(0);
    }

    @Test
    void shouldEndLikeANodeThatHasAppliedEveryBlock() throws InvalidReceiptException {
        int pages = 0;
        for (; joiner.chain().backfill().next().isPresent(); pages++) {
            assertThat(joiner.chain().canonicalHash(289)).isEmpty();
            StoreAudit.check(joiner.chain(), storage);
            fetchPage();
            joiner = open(storage);
        }

        assertThat(pages).isEqualTo(3);
        assertThat(joiner.chain().baseHeight()).isZero();
        StoreAudit.check(joiner.chain(), storage);
        Block old = joiner.source().blocks(100).getFirst();
        Receipt receipt = new FinalityReader(joiner.chain(), joiner.consensus())
                .receipt(old, 0)
                .orElseThrow();
        assertThat(receipt.verify(joiner.chain().genesis())).isEqualTo(old.header());
        assertThat(joiner.chain().proveBase(10, 0)).isPresent();
    }

    @Test
    void shouldStoreNoPageWithAChangedByte() {
        for (int step = 0; step < 2; step++) {
            Backfill.Page page = joiner.chain().backfill().next().orElseThrow();
            byte[] intact = source.chain().backfill().pack(page);
            for (int i = 0; i < 500; i += 7) {
                byte[] changed = intact.clone();
                changed[i] ^= 1;
                assertThat(isAccepted(page, changed))
                        .as("byte %d of %s", i, page)
                        .isFalse();
            }
            fetchPage();
        }
    }

    @Test
    void shouldStoreAPageOnce() {
        fetchPage();
        Backfill.Page page = joiner.chain().backfill().next().orElseThrow();
        Runnable late = joiner.chain()
                .backfill()
                .check(page, source.chain().backfill().pack(page))
                .orElseThrow();
        fetchPage();

        late.run();

        assertThat(joiner.chain().backfill().next()).contains(new Backfill.Page(290 - 256, true));
    }

    @Test
    void shouldDeleteWhatItHasFetchedWhenTheBaseMoves() {
        fetchPage();
        fetchPage();

        joiner.grow(140).pruneBelow(301);

        assertThat(joiner.chain().backfill().next()).isEmpty();
        assertThat(StoreAudit.rows(storage)).containsEntry(Column.CANONICAL, 1 + 136);
    }

    private boolean isAccepted(Backfill.Page page, byte[] bytes) {
        try {
            return joiner.chain().backfill().check(page, bytes).isPresent();
        } catch (MalformedException e) {
            return false;
        }
    }

    private void fetchPage() {
        Backfill backfill = joiner.chain().backfill();
        Backfill.Page page = backfill.next().orElseThrow();
        backfill.check(page, source.chain().backfill().pack(page)).orElseThrow().run();
    }

    private static FinalChain open(ChainStorage disk) {
        return new FinalChain("backfill", RulesVersion.REFUNDS, disk);
    }
}
