package dev.rensa.node.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.TestNetwork;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Validators;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CertifiedLinkTest {
    private static final Genesis GENESIS = new Genesis(
            "test",
            "rns",
            "RNS",
            TestNetwork.START_MILLIS,
            QuorumRules.TARGET,
            QuorumRules.TARGET,
            Retargeting.NONE,
            500,
            600_000,
            Amount.ofCoins(1),
            1_000_000,
            100,
            4_194_304,
            Amount.ZERO,
            List.of(),
            Optional.of(new QuorumRules(new Validators(List.of(TestNetwork.account(1))), 60_000)));

    /** A node compares its clock with those of its peers, and sees them only through this link. */
    @Test
    void shouldShowHowFarThePeersClockIsAhead() {
        PeerLink link = new RecordingLink() {
            @Override
            public OptionalLong clockAheadMillis() {
                return OptionalLong.of(90_000);
            }
        };
        QuorumPeers peers = new QuorumPeers(
                Chain.open(GENESIS, new InMemoryStorage(), 1),
                new VotingConsensus(GENESIS, GENESIS.networkHash(), new InMemoryStorage()));

        assertThat(peers.add(link).certified().clockAheadMillis()).hasValue(90_000);
    }
}
