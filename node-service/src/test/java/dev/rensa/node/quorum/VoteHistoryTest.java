package dev.rensa.node.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.quorum.VoteHistory.Bounded;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node has lost votes before slot 8 of epoch 3. It then downloads final blocks, among them a later one of that epoch. */
public class VoteHistoryTest {
    private static final PublicKey SELF = PublicKey.fromHex("01".repeat(32));
    private static final PublicKey OTHER = PublicKey.fromHex("02".repeat(32));
    private static final Bounded BOUND = new Bounded(3, 8, false);

    private static final BlockHeader LATER_BLOCK = new BlockHeader(
            RulesVersion.COIN,
            1,
            BlockHash.ZERO,
            Hash.ZERO,
            Hash.ZERO,
            0,
            QuorumRules.TARGET,
            OTHER,
            new Proposal(BOUND.fromSlot(), false).toNonce());

    @ParameterizedTest
    @ValueSource(longs = {3, 4})
    void shouldBeCompleteForAValidatorOfThatEpochOrTheNext(long epoch) {
        assertThat(historyIn(epoch, SELF)).isEqualTo(new VoteHistory.Complete());
    }

    @Test
    void shouldBeUnknownAgainTwoEpochsLater() {
        assertThat(historyIn(5, SELF)).isEqualTo(new VoteHistory.Unknown());
    }

    @Test
    void shouldNeverBeCompleteForAFollower() {
        assertThat(historyIn(3, OTHER)).isEqualTo(BOUND);
        assertThat(historyIn(4, OTHER)).isEqualTo(new VoteHistory.Unknown());
    }

    private static VoteHistory historyIn(long epoch, PublicKey validator) {
        EpochState reached = new EpochState(BlockHash.ZERO, 20, epoch, new Validators(List.of(validator)), Map.of());
        OwnVotes own = new OwnVotes(new InMemoryStorage(), SELF, reached);
        own.bound(BOUND, List.of());
        // The permit asks its host only for the newest header of the bound's epoch.
        ValidatorHost host = (ValidatorHost) Proxy.newProxyInstance(
                ValidatorHost.class.getClassLoader(),
                new Class<?>[] {ValidatorHost.class},
                (_, _, _) -> Optional.of(LATER_BLOCK));

        new VotingPermit(SELF, own, ValidatorEvents.NONE).follow(reached, host);

        return own.history();
    }
}
