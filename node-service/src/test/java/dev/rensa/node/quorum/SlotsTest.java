package dev.rensa.node.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotsTest {
    private static final BlockHash HEAD = BlockHash.of(HexFormat.of().parseHex("11".repeat(32)));
    private static final BlockHash OTHER = BlockHash.of(HexFormat.of().parseHex("22".repeat(32)));

    private final PrivateKey key = PrivateKey.of(HexFormat.of().parseHex("33".repeat(32)));
    private final Validators validators = new Validators(List.of(key.publicKey()));
    private final Slots slots = new Slots(validators, HEAD, 9);

    @ParameterizedTest
    @ValueSource(longs = {11, 1_000})
    void shouldFollowValidatorsThatFinalizedTheHeadInALaterSlot(long slot) {
        Certificate later = certificate(slot, VoteKind.FINALIZE, HEAD);
        assertThat(slots.lacks(later.statement())).isTrue();

        slots.add(later);

        assertThat(slots.current()).isEqualTo(slot + 1);
        assertThat(slots.permits(OTHER, true)).isTrue();
        assertThat(slots.lacks(later.statement())).isFalse();
    }

    @Test
    void shouldNotPassAnUndecidedSlotWithOtherCertificates() {
        slots.add(certificate(11, VoteKind.NOTARIZE, HEAD));
        slots.add(certificate(12, VoteKind.FINALIZE, OTHER));

        assertThat(slots.current()).isEqualTo(10);
    }

    private Certificate certificate(long slot, VoteKind kind, BlockHash block) {
        VoteStatement statement = new VoteStatement(validators.epochId(0), slot, kind, block);
        return Certificate.of(List.of(Vote.sign(statement, BlockHash.ZERO, key)), validators);
    }
}
