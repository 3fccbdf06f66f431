package dev.rensa.wallet.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodeUnavailableException;
import jakarta.ws.rs.WebApplicationException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountReadsTest {

    private static final List<String> BOTH = List.of("a", "b");

    @Test
    void shouldMatchTheAnswersOfOneCallByTheirAddresses() {
        AccountReads<String> reads = reads(Map.of("a,b,c", List.of("b has 2", "a has 1"))::get);

        assertThat(reads.readAll(List.of("a", "b", "c"))).isEqualTo(Map.of("a", "a has 1", "b", "b has 2"));
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403, 404})
    void shouldLetEachCallerAskAloneAfterARefusal(int status) {
        AccountReads<String> reads = reads(_ -> {
            throw new WebApplicationException(status);
        });

        assertThat(reads.readAll(BOTH)).isEmpty();
        assertThat(reads.read("a")).contains("a alone");
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 500, 504})
    void shouldNotAskAFailingNodeAgain(int status) {
        AccountReads<String> reads = reads(_ -> {
            throw new WebApplicationException(status);
        });

        assertThatThrownBy(() -> reads.readAll(BOTH)).isInstanceOf(NodeUnavailableException.class);
    }

    @Test
    void shouldCallANodeUnavailableIfItsListIsInvalid() {
        assertThatThrownBy(() -> reads(_ -> null).readAll(BOTH)).isInstanceOf(NodeUnavailableException.class);
        assertThatThrownBy(() -> reads(_ -> List.of("a has 1", "a has 2")).readAll(BOTH))
                .isInstanceOf(NodeUnavailableException.class);
    }

    private static AccountReads<String> reads(Function<String, List<String>> several) {
        NodeCalls calls = new NodeCalls(URI.create("http://node"), Duration.ofSeconds(1));
        return new AccountReads<>(calls, address -> address + " alone", several, view -> view.substring(0, 1));
    }
}
