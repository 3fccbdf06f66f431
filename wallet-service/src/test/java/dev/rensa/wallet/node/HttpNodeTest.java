package dev.rensa.wallet.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView.ShopView;
import dev.rensa.protocol.api.route.HistoryApi;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodeRefusalException;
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
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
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

    @Test
    void shouldCallANodeWithoutTheListOfCertificatesTooOld() {
        HttpNode node = failing(notFound(Problem.of(404, "not-found", "this path does not exist")));

        assertThatThrownBy(() -> node.certificates(1)).isInstanceOf(NodeTooOldException.class);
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

    @Test
    void shouldTakeTheSumsPerShopFromTheStatementOfAnOlderNode() throws NodeRefusalException {
        List<ShopView> shops = IntStream.range(1, 6)
                .mapToObj(digit -> PublicKey.fromHex(String.valueOf(digit).repeat(64)))
                .map(key -> new ShopView(new Address("rns", key).toString(), 7, 0))
                .toList();
        HttpNode node = older(shops.reversed(), 0);
        String known = shops.get(3).shop();
        String unknown = new Address("rns", PublicKey.fromHex("9".repeat(64))).toString();

        ShopsPage first = node.assetShops("POINT", null, null, null, null, 3);
        ShopsPage last = node.assetShops("POINT", null, null, null, first.next(), 2);

        assertThat(List.of(first.shops(), last.shops())).containsExactly(shops.subList(0, 3), shops.subList(3, 5));
        assertThat(last.next()).isNull();
        assertThat(node.assetShops("POINT", null, null, known.toUpperCase(Locale.ROOT), null, 1)
                        .shops())
                .containsExactly(shops.get(3));
        assertThat(node.assetShops("POINT", null, null, unknown, null, 1).shops())
                .containsExactly(new ShopView(unknown, 0, 0));
        assertRefuses(node, "nobody", "invalid-address");
        assertRefuses(older(shops, 1), known, "node-too-old");
    }

    /** A refusal keeps the node in use, unlike a failure. */
    private static void assertRefuses(HttpNode node, String shop, String code) {
        assertThatThrownBy(() -> node.assetShops("POINT", null, null, shop, null, 1))
                .isInstanceOfSatisfying(
                        NodeRefusalException.class,
                        refusal -> assertThat(refusal.problem().code()).isEqualTo(code));
    }

    private static HttpNode older(List<ShopView> shops, long unlisted) {
        Map<String, Object> fields = Map.of("addressPrefix", "rns", "shops", shops, "unlisted", unlisted);
        return node((proxy, method, arguments) -> {
            if (method.getName().equals("assetShops")) {
                throw notFound(Problem.of(404, "not-found", "this path does not exist"));
            }
            return new ObjectMapper()
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .convertValue(fields, method.getReturnType());
        });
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
