package dev.rensa.network.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;

/** Compares running services with the answers of a release. */
final class ReleasedAnswers {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Fields of a whole answer that say when it was read. */
    private static final Set<String> OF_THE_MOMENT = Set.of("/height", "/timeMillis");

    private final SoftAssertions softly = new SoftAssertions();
    private final ReleasedData released;
    private final LocalNetwork network;
    private final LocalWallet wallet;
    private final LocalExplorer explorer;
    private final String adminKey;

    ReleasedAnswers(ReleasedData released, LocalNetwork network, LocalWallet wallet, LocalExplorer explorer)
            throws IOException {
        this.released = released;
        this.network = network;
        this.wallet = wallet;
        this.explorer = explorer;
        this.adminKey = released.expected().path("adminKey").asText();
    }

    /** Lists have newer entries at their beginning. All else, such as a closed period, is as it was. */
    void assertKept() throws IOException {
        for (JsonNode call : released.answers()) {
            String path = withoutAgeLimit(call.path("path").asText());
            // The wallet releases an open hold after its deadline. ReleasedTreasuryIT checks that hold.
            if (!path.endsWith("/holds")) {
                JsonNode answer = JSON.readTree(get(call.path("service").asText(), path));
                assertKept(path, "", call.path("answer"), answer);
            }
        }
        softly.assertAll();
    }

    /** The default list of approvals leaves out those older than a week, and the released ones keep ageing. */
    private static String withoutAgeLimit(String path) {
        return path.equals("/approvals") ? path + "?state=awaiting-approval" : path;
    }

    private void assertKept(String call, String place, JsonNode was, JsonNode is) {
        if (was.isObject()) {
            was.forEachEntry((name, value) -> {
                if (!(name.equals("recipient") && isCorrectedRecipient(was, is))) {
                    assertKept(call, place + "/" + name, value, is.path(name));
                }
            });
        } else if (was.isArray()) {
            int newer = place.equals("/transfers") || place.equals("/received") ? is.size() - was.size() : 0;
            softly.assertThat(is.size()).as("%s %s", call, place).isEqualTo(was.size() + newer);
            for (int i = 0; i < was.size(); i++) {
                assertKept(call, place + "/" + i, was.get(i), is.path(newer + i));
            }
        } else if (isLasting(place) && !isCorrectedEarning(place, was, is)) {
            softly.assertThat(is).as("%s %s", call, place).isEqualTo(was);
        }
    }

    /** Releases up to 0.8 named the sender as the recipient of a payment of assets. */
    private static boolean isCorrectedRecipient(JsonNode was, JsonNode is) {
        return was.path("recipient").equals(was.path("sender"))
                && was.path("operations").findValues("recipient").contains(is.path("recipient"));
    }

    /** The statements of release 0.7 called an earning {@code issue}. */
    private static boolean isCorrectedEarning(String place, JsonNode was, JsonNode is) {
        return place.matches("/rows/\\d+/shownAs")
                && was.asText().equals("issue")
                && is.asText().equals("earning");
    }

    private static boolean isLasting(String place) {
        return !OF_THE_MOMENT.contains(place) && !place.endsWith("/confirmations");
    }

    String get(String service, String path) throws IOException {
        URLConnection connection = urlOf(service).resolve(path).toURL().openConnection();
        connection.setRequestProperty("Accept", "*/*");
        if (service.equals("wallet")) {
            connection.setRequestProperty("X-Rensa-Api-Key", adminKey);
        }
        try (var body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private URI urlOf(String service) {
        return switch (service) {
            case "wallet" -> wallet.url();
            case "explorer" -> explorer.url();
            default -> network.nodes().getFirst().url();
        };
    }
}
