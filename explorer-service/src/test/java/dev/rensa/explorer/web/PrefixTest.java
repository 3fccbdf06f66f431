package dev.rensa.explorer.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.fixture.PrefixProxy;
import dev.rensa.explorer.fixture.SplitNetwork;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The explorer below a path of its own, by a proxy that changes nothing: no address of a page may lead out of that path. */
@QuarkusTest
@WithTestResource(value = SplitNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
class PrefixTest {

    private static final Pattern ADDRESS = Pattern.compile(" (?:href|src|action)=\"([^\"#][^\"]*)\"");

    /** Two addresses that differ in these only lead to the same kind of page. */
    private static final Pattern NAMES = Pattern.compile("[0-9a-f]{64}|rns1[0-9a-z]+|[0-9]+(?=$|[?&])|to=[^&]*");

    @TestHTTPResource
    URI explorer;

    private PrefixProxy proxy;

    @BeforeEach
    void openTheProxy() {
        proxy = new PrefixProxy(explorer);
        SplitNetwork.untilSeen();
    }

    @AfterEach
    void closeTheProxy() {
        proxy.close();
    }

    @Test
    void shouldLinkToNothingOutsideWithoutScripts() throws IOException, InterruptedException {
        Set<String> kinds = new HashSet<>();
        Deque<URI> open = new ArrayDeque<>();
        open.add(URI.create(proxy.home() + "/"));
        open.add(URI.create(proxy.home() + "/nowhere/at/all"));
        open.add(URI.create(proxy.home() + "/search?q=1"));
        try (HttpClient client = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build()) {
            while (!open.isEmpty()) {
                URI address = open.remove();
                HttpResponse<String> answer =
                        client.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
                assertThat(answer.uri().toString()).as("from " + address).startsWith(proxy.home() + "/");
                boolean known = !address.getPath().endsWith("/search")
                        && !address.getPath().endsWith("/at/all");
                assertThat(answer.statusCode())
                        .as(address.toString())
                        .isIn(known ? List.of(200) : List.of(200, 400, 404));
                if (answer.headers().firstValue("Content-Type").orElse("").startsWith("text/html")) {
                    ADDRESS.matcher(answer.body())
                            .results()
                            .map(found -> answer.uri().resolve(found.group(1).replace("&amp;", "&")))
                            .filter(found ->
                                    kinds.add(NAMES.matcher(found.toString()).replaceAll("…")))
                            .forEach(open::add);
                }
            }
        }

        assertThat(kinds)
                .contains(
                        proxy.home() + "/block/…",
                        proxy.home() + "/tx/…",
                        proxy.home() + "/address/…",
                        proxy.home() + "/address/…/statement",
                        proxy.home() + "/assets/page.js",
                        proxy.home() + "/q/openapi?format=json");
    }
}
