package dev.rensa.node.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.DialOutcome;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CandidateTableTest {

    private static final PeerAddress ADDRESS = new PeerAddress("10.96.0.7", 7_400);
    private static final Connected NOBODY = Connected.of(List.of());

    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, dns, true",
        "TIMED_OUT, static, true",
        "UNREACHABLE, exchange, false",
        "WRONG_GENESIS, dns, false"
    })
    void shouldEndTheBackoffOfASilentAddressThatTheOperatorNames(RejectionReason reason, String source, boolean due) {
        CandidateTable table = new CandidateTable(20_000, new SplittableRandom(1));
        table.found(ADDRESS, "remembered", 0);
        table.dialBegins(ADDRESS, 0);
        table.dialEnded(ADDRESS, new DialOutcome.Refused(new Rejection(reason, ""), Optional.empty()), 0);

        assertThat(table.canSkip(ADDRESS, source, NOBODY, 1_000)).isNotEqualTo(due);
        table.found(ADDRESS, source, 1_000);

        assertThat(table.due(NOBODY, 1_000).open()).hasSize(due ? 1 : 0);
    }

    @Test
    void shouldEndTheBackoffOfALostPeersLearnedAddress() {
        CandidateTable learned = new CandidateTable(20_000, new Random(1));
        PeerAddress lost = new PeerAddress("192.0.2.1", 7_400);
        for (PeerAddress address : List.of(lost, new PeerAddress("192.0.2.2", 7_400))) {
            learned.found(address, "exchange", 0);
            learned.dialEnded(
                    address,
                    new DialOutcome.Refused(new Rejection(RejectionReason.TIMED_OUT, "no response"), Optional.empty()),
                    0);
        }

        learned.retrySilent(lost::equals, 1);

        assertThat(learned.due(Connected.of(List.of()), 1).open()).containsExactly(new DialOrder.Due(lost, true));
    }
}
