package dev.rensa.wallet.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.route.HistoryApi;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodeTooOldException;
import dev.rensa.service.node.NodeUnavailableException;
import io.vertx.core.http.HttpClosedException;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.core.Response;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpNodeTest {

    private static final TransactionId TRANSACTION = TransactionId.fromHex("11".repeat(32));

    static List<RuntimeException> failures() {
        return List.of(
                new ProcessingException("refused"),
                new HttpClosedException("Connection was closed"),
                new IllegalStateException("Client is closed"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void shouldCallANodeUnavailableHoweverItsClientFails(RuntimeException failure) {
        HttpNode node = failing(failure);

        assertThatThrownBy(node::status).isInstanceOf(NodeUnavailableException.class);
        assertThatThrownBy(() -> node.account("rns1")).isInstanceOf(NodeUnavailableException.class);
        assertThatThrownBy(() -> node.block(1)).isInstanceOf(NodeUnavailableException.class);
        assertThatThrownBy(() -> node.submit(List.of())).isInstanceOf(NodeUnavailableException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"not-found", "below-snapshot-base"})
    void shouldTellWhatANodeLacksFromANodeThatFails(String code) {
        HttpNode node = failing(notFound(Problem.of(404, code, "there is no such thing")));

        assertThat(node.block(1)).isEmpty();
        assertThat(node.blockOf(TRANSACTION)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0-SNAPSHOT", "0.5.0-SNAPSHOT", "0.7.0-SNAPSHOT", "0.7.12"})
    void shouldRefuseANodeOlderThanThePreviousRelease(String version) {
        assertThatThrownBy(reporting(version)::status)
                .isInstanceOf(NodeTooOldException.class)
                .hasMessageEndingWith("upgrade it to release 0.8 or later");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.8.0", "0.8.99-SNAPSHOT", "0.9.0", "0.10.0", "1.0.0", "custom", "99999999999.0"})
    void shouldAcceptThePreviousReleaseLaterOnesAndCustomBuilds(String version) {
        assertThat(reporting(version).status().version()).isEqualTo(version);
    }

    @Test
    void shouldConcludeNothingFromA404ThatIsNoNodes() {
        for (RuntimeException answer : List.of(
                new NotFoundException(),
                notFound("<h1>404 Not Found</h1>"),
                notFound(Problem.of(404, "no-backend", "the service is away")))) {
            HttpNode node = failing(answer);

            assertThatThrownBy(() -> node.block(1)).isInstanceOf(NodeUnavailableException.class);
            assertThatThrownBy(() -> node.blockOf(TRANSACTION)).isInstanceOf(NodeUnavailableException.class);
        }
    }

    private static HttpNode reporting(String version) {
        return node((proxy, method, arguments) ->
                new ObjectMapper().convertValue(Map.of("version", version), method.getReturnType()));
    }

    private static NotFoundException notFound(Object answer) {
        return new NotFoundException(Response.status(404).entity(answer).build());
    }

    @Test
    void shouldCallANodeUnavailableThatGivesAnEmptyAnswer() {
        HttpNode node = node((proxy, method, arguments) ->
                isLater(method.getReturnType()) ? CompletableFuture.completedFuture(null) : null);

        assertThatThrownBy(node::status).isInstanceOf(NodeUnavailableException.class);
        assertThatThrownBy(() -> node.block(1)).isInstanceOf(NodeUnavailableException.class);
        assertThatThrownBy(() -> node.submit(List.of())).isInstanceOf(NodeUnavailableException.class);
    }

    private static HttpNode failing(RuntimeException failure) {
        return node((proxy, method, arguments) -> {
            if (isLater(method.getReturnType())) {
                return CompletableFuture.failedFuture(failure);
            }
            throw failure;
        });
    }

    private static boolean isLater(Class<?> type) {
        return type.isAssignableFrom(CompletableFuture.class);
    }

    private static HttpNode node(InvocationHandler calls) {
        Object api = Proxy.newProxyInstance(
                NodeApi.class.getClassLoader(),
                new Class<?>[] {NodeApi.class, QuorumApi.class, HistoryApi.class},
                calls);
        URI url = URI.create("http://node");
        return new HttpNode(
                url, new NodeCalls(url, Duration.ofSeconds(1)), (NodeApi) api, (QuorumApi) api, (HistoryApi) api);
    }
}
