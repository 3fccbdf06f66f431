package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NameDialTest {

    private static final List<InetAddress> ADDRESSES = Stream.of("::1", "127.0.0.1", "127.0.0.2")
            .map(InetAddress::ofLiteral)
            .toList();

    @Test
    void shouldReachANodeAtAnyAddressOfItsName() {
        DialOutcome connected = new DialOutcome.Connected(PeerNode.identity(1).nodeKey());

        assertThat(ADDRESSES)
                .allSatisfy(address -> assertThat(dial(address, connected)).isEqualTo(connected));
    }

    @Test
    void shouldReportARefusalInsteadOfTheSilenceOfOtherAddresses() {
        DialOutcome refusal = refused(RejectionReason.WRONG_GENESIS);

        assertThat(ADDRESSES)
                .allSatisfy(address -> assertThat(dial(address, refusal)).isEqualTo(refusal));
    }

    private static DialOutcome dial(InetAddress answering, DialOutcome answer) {
        return new NameDial(
                        ADDRESSES,
                        address -> CompletableFuture.completedFuture(
                                address.equals(answering) ? answer : refused(RejectionReason.UNREACHABLE)))
                .run()
                .toCompletableFuture()
                .join();
    }

    private static DialOutcome refused(RejectionReason reason) {
        return new DialOutcome.Refused(new Rejection(reason, "the test says so"), Optional.empty());
    }
}
