package dev.rensa.node.quorum;

import static dev.rensa.protocol.quorum.VoteKind.FINALIZE;
import static dev.rensa.protocol.quorum.VoteKind.NOTARIZE;
import static dev.rensa.protocol.quorum.VoteKind.SKIP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.quorum.VoteHistory.Bounded;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The last check of a vote, and the stores of earlier releases. */
public class OwnVotesTest {
    private static final PublicKey SELF = PublicKey.fromHex("01".repeat(32));
    private static final BlockHash BLOCK = BlockHash.fromHex("77".repeat(32));
    private static final EpochState PRESENT = new EpochState(BLOCK, 5, 3, new Validators(List.of(SELF)), Map.of());

    private final InMemoryStorage storage = new InMemoryStorage();

    @Test
    void shouldStopAtASecondVoteForASlotAndNotStoreIt() {
        open().markFirstStart();
        add(3, 8, NOTARIZE);
        add(3, 8, SKIP);

        assertBreaks(8, NOTARIZE, "one vote of each kind per slot");
        assertBreaks(8, FINALIZE, "a slot is either skipped or finalized");
        assertThat(open().all()).hasSize(2);
    }

    @Test
    void shouldStopAtAVoteThatMayContradictALostOne() {
        String invariant = "no vote in a slot that may have a lost vote";
        assertBreaks(8, SKIP, invariant);

        open().bound(new Bounded(3, 8, false), List.of());
        assertBreaks(7, SKIP, invariant);

        open().bound(new Bounded(3, 8, true), List.of());
        assertBreaks(7, NOTARIZE, invariant);
        add(3, 7, SKIP);
        add(3, 8, NOTARIZE);
        assertThat(open().history()).isEqualTo(new Bounded(3, 8, true));
    }

    @Test
    void shouldKeepTheVotesOfAnEarlierRelease() {
        writeAsReleased(0, vote(3, 8, SKIP));

        assertThat(open().history()).isEqualTo(new VoteHistory.Complete());
        assertThat(open().has(8, SKIP)).isTrue();
    }

    @Test
    void shouldTakeTheWaitOfAnEarlierReleaseOnlyForTheEpochOfALaterVote() {
        writeAsReleased(8, vote(3, 8, SKIP));
        assertThat(open().history()).isEqualTo(new Bounded(3, 8, false));

        writeAsReleased(8, vote(2, 8, SKIP));
        assertThat(open().history()).isEqualTo(new VoteHistory.Unknown());

        writeAsReleased(8);
        assertThat(open().history()).isEqualTo(new VoteHistory.Unknown());
    }

    @Test
    void shouldAskAgainIfAnEarlierReleaseHasPermittedVotesWithoutAWait() {
        put("quorum-first-epoch", new ByteWriter(16).writeList(List.of(3L), ByteWriter::writeU63));
        writeAsReleased(0);
        assertThat(open().history()).isEqualTo(new VoteHistory.Unknown());

        writeAsReleased(0, vote(3, 6, SKIP));
        assertThat(open().history()).isEqualTo(new VoteHistory.Complete());
    }

    @Test
    void shouldIgnoreItsBoundIfAnEarlierReleaseHasWaitedSince() {
        open().bound(new Bounded(3, 8, true), List.of());

        writeAsReleased(20);

        assertThat(open().history()).isEqualTo(new VoteHistory.Unknown());
    }

    private void assertBreaks(long slot, VoteKind kind, String invariant) {
        assertThatThrownBy(() -> add(3, slot, kind))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(invariant, "slot " + slot);
    }

    private OwnVotes open() {
        return new OwnVotes(storage, SELF, PRESENT);
    }

    private void add(long epoch, long slot, VoteKind kind) {
        open().add(List.of(vote(epoch, slot, kind)), List.of(), Optional.empty(), List.of());
    }

    private static Vote vote(long epoch, long slot, VoteKind kind) {
        BlockHash block = kind == SKIP ? BlockHash.ZERO : BLOCK;
        return SearchLedger.vote(new VoteStatement(PRESENT.validators().epochId(epoch), slot, kind, block), SELF);
    }

    /** Releases 0.2 to 0.7 wrote the first permitted slot, the highest slot of a vote, and the votes. */
    private void writeAsReleased(long fromSlot, Vote... votes) {
        long highest = votes.length == 0 ? 0 : votes[0].statement().slot();
        ByteWriter writer = new ByteWriter(256).writeU63(fromSlot).writeU63(highest);
        put("quorum-votes", writer.writeList(List.of(votes), (out, vote) -> vote.write(out)));
    }

    private void put(String key, ByteWriter value) {
        storage.commit(new StorageBatch().put(Column.META, key.getBytes(StandardCharsets.US_ASCII), value.toBytes()));
    }
}
