package dev.rensa.network.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rensa.cli.rest.JsonClient;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.transport.RouteVariables;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** All that a wallet service knows, in the form of {@code expected.json}. */
public final class WalletContent {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String BOUNDARY = "form-boundary";

    private final JsonClient wallet;

    public WalletContent(URI wallet) {
        this.wallet = LocalService.withAdminKey(wallet);
    }

    /** For a wallet that needs a key. */
    public WalletContent(URI wallet, String key) {
        this.wallet = new JsonClient(
                wallet.toString(),
                RouteVariables.of(System.getenv()),
                Duration.ofMinutes(1),
                Map.of("X-Rensa-Api-Key", key));
    }

    /** Each wallet with its balance and how many payments it made and received. */
    JsonNode wallets() {
        ArrayNode wallets = JSON.createArrayNode();
        for (JsonNode listed : get("/wallets?limit=1000").path("wallets")) {
            JsonNode one = get("/wallets/" + listed.path("id").asText());
            ObjectNode summary = wallets.addObject();
            for (String field : new String[] {"id", "label", "address", "balance"}) {
                summary.set(field, one.get(field));
            }
            summary.set("nextNonce", one.at("/accounts/0/nextNonce"));
            Map<String, Integer> states = new TreeMap<>();
            String path = "/wallets/" + listed.path("id").asText();
            for (JsonNode transfer : pages(path + "/transfers", "transfers")) {
                states.merge(transfer.path("state").asText(), 1, Integer::sum);
            }
            summary.set("transfers", JSON.valueToTree(states));
            summary.put("received", pages(path + "/received", "received").size());
        }
        return wallets;
    }

    /** Names of the address book. */
    JsonNode contacts() {
        ArrayNode names = JSON.createArrayNode();
        get("/contacts").path("contacts").forEach(contact -> names.add(contact.get("name")));
        return names;
    }

    /** Takes a backup into a wallet service without wallets. */
    public void restore(byte[] backup, String passphrase) {
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        form.writeBytes(lines(
                "--" + BOUNDARY,
                "Content-Disposition: form-data; name=\"passphrase\"",
                "",
                passphrase,
                "--" + BOUNDARY,
                "Content-Disposition: form-data; name=\"file\"; filename=\"wallet.backup\"",
                "Content-Type: application/octet-stream",
                "",
                ""));
        form.writeBytes(backup);
        form.writeBytes(lines("", "--" + BOUNDARY + "--", ""));
        wallet.postBytes("/restore", form.toByteArray(), "multipart/form-data; boundary=" + BOUNDARY, JsonNode.class);
    }

    private ArrayNode pages(String path, String field) {
        ArrayNode all = JSON.createArrayNode();
        String before = "";
        while (before != null) {
            JsonNode page = get(path + "?limit=1000" + (before.isEmpty() ? "" : "&before=" + before));
            page.path(field).forEach(all::add);
            before = page.path("next").textValue();
        }
        return all;
    }

    private JsonNode get(String path) {
        return wallet.get(path, JsonNode.class);
    }

    private static byte[] lines(String... lines) {
        return String.join("\r\n", lines).getBytes(StandardCharsets.UTF_8);
    }
}
