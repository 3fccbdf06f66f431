package dev.rensa.wallet.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.JointMember;
import dev.rensa.wallet.fixture.OpenApiRequests.Request;
import dev.rensa.wallet.fixture.Rounds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Calls every operation with a valid request, so that mutations of it get past the first checks. */
final class GoodRequests {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ADDRESS = new Address("rns", PublicKey.fromHex("11".repeat(32))).toString();
    private static final String PAYMENT = "{\"recipient\":\"" + ADDRESS + "\",\"amount\":1,\"memo\":\"for tea\"}";
    private static final String MUCH = "{\"recipient\":\"" + ADDRESS + "\",\"amount\":5000}";

    /** Sends a request in the name of a key. */
    interface Client {
        Answer send(Request request, @Nullable String key) throws IOException, InterruptedException;
    }

    record Answer(int status, String body) {
        boolean isGood() {
            return status >= 200 && status < 300;
        }
    }

    private final Client client;
    private final FakeChain chain;
    private final Map<String, Request> served = new LinkedHashMap<>();
    private final List<String> refused = new ArrayList<>();
    private final List<String> ids = new ArrayList<>(List.of("faucet", ADDRESS, "0", "1", "bank"));

    GoodRequests(Client client, FakeChain chain) {
        this.client = client;
        this.chain = chain;
    }

    /** Of each operation one that was answered with a status from 200 to 299. */
    Map<String, Request> served() {
        return served;
    }

    /** Those that were not, with their answers. */
    List<String> refused() {
        return refused;
    }

    /** Ids and addresses of things that are there now. */
    List<String> ids() {
        return ids;
    }

    /** Calls all of them, in an order in which each finds what it needs. */
    void callAll() throws IOException, InterruptedException {
        Rounds.await()
                .until(() -> JSON.readTree(client.send(request("GET /status", Map.of(), null), null)
                                .body())
                        .path("ready")
                        .asBoolean());
        good("GET /status", Map.of(), null);
        wallets();
        transfers();
        payouts();
        assets();
        holds();
        sales();
        jointAccounts();
        approvals();
        others();
        vault();
    }

    private void wallets() throws IOException, InterruptedException {
        String wallet = good("POST /wallets", Map.of(), "{\"label\":\"fuzz\",\"reference\":\"customer-1\"}");
        good("GET /wallets", Map.of(), null);
        good("GET /names", Map.of(), null);
        good("GET /wallets/{id}", Map.of("id", wallet), null);
        good("PATCH /wallets/{id}", Map.of("id", wallet), "{\"label\":\"till\"}");
        good("POST /wallets/{id}/accounts", Map.of("id", wallet), null);
        good("PATCH /wallets/{id}/accounts/{index}", Map.of("id", wallet, "index", "1"), "{\"label\":\"notes\"}");
        good("GET /accounts/{address}/qr.svg", Map.of("address", ADDRESS), null);
        received(wallet);
        good("DELETE /wallets/{id}/name", Map.of("id", wallet), null);
    }

    private void transfers() throws IOException, InterruptedException {
        Map<String, String> raised = transfer();
        good("GET /wallets/{id}/transfers", Map.of("id", "faucet"), null);
        good("GET /wallets/{id}/transfers/{transferId}", raised, null);
        good("GET /transfers/{transferId}", raised, null);
        good("POST /wallets/{id}/transfers/{transferId}/fee", raised, "{\"fee\":1000}");
        good("POST /wallets/{id}/transfers/{transferId}/cancel", transfer(), null);
        good("POST /wallets/{id}/closed-keys", Map.of("id", "faucet"), null);
        good("POST /faucet", Map.of(), "{\"address\":\"" + ADDRESS + "\",\"amount\":1}");
        good("GET /fees", Map.of(), null);
        good("GET /events", Map.of(), null);
    }

    /** One that nodes have. */
    private Map<String, String> transfer() throws IOException, InterruptedException {
        Map<String, String> path = new HashMap<>(Map.of("id", "faucet"));
        path.put("transferId", good("POST /wallets/{id}/transfers", path, PAYMENT));
        Request look = request("GET /transfers/{transferId}", path, null);
        Rounds.await().until(() -> client.send(look, null).body().contains("\"state\":\"submitted\""));
        return path;
    }

    private void received(String wallet) throws IOException, InterruptedException {
        Request look = request("GET /wallets/{id}", Map.of("id", wallet), null);
        String address =
                JSON.readTree(client.send(look, null).body()).path("address").asText();
        good("POST /wallets/{id}/transfers", Map.of("id", "faucet"), PAYMENT.replace(ADDRESS, address));
        Request list = request("GET /wallets/{id}/received", Map.of("id", wallet), null);
        Rounds.await().until(() -> {
            chain.mine();
            return client.send(list, null).body().contains(address);
        });
        good("GET /wallets/{id}/received", Map.of("id", wallet), null);
        String payment = JSON.readTree(client.send(list, null).body())
                .at("/received/0/id")
                .asText("none");
        good("GET /received", Map.of(), null);
        good("GET /transfers", Map.of(), null);
        good(
                "POST /transfers/batch",
                Map.of(),
                "{\"transfers\":[{\"walletId\":\"faucet\",\"idempotencyKey\":\"batch-1\",\"transfer\":" + PAYMENT
                        + "}]}");
        // The books refuse questions about the present while a node has blocks that they lack.
        Request latest = request("GET /wallets/{id}/balance?height=" + chain.height(), Map.of("id", wallet), null);
        Rounds.await().until(() -> client.send(latest, null).isGood());
        good("GET /wallets/{id}/balance", Map.of("id", wallet), null);
        good("GET /entries", Map.of(), null);
        good("GET /entries.csv", Map.of(), null);
        good("GET /wallets/{id}/entries", Map.of("id", wallet), null);
        good("GET /wallets/{id}/entries.csv", Map.of("id", wallet), null);
        good("GET /wallets/{id}/statement", Map.of("id", wallet), null);
        good("GET /wallets/{id}/statement.csv", Map.of("id", wallet), null);
        good("GET /wallets/{id}/incoming", Map.of("id", wallet), null);
        good("POST /received/search", Map.of(), null);
        good("GET /received/search", Map.of(), null);
        good("GET /wallets/{id}/received/{paymentId}", Map.of("id", wallet, "paymentId", payment), null);
    }

    private void payouts() throws IOException, InterruptedException {
        String payout = good("POST /wallets/{id}/payouts", Map.of("id", "faucet"), "{\"lines\":[" + PAYMENT + "]}");
        good("GET /wallets/{id}/payouts", Map.of("id", "faucet"), null);
        good("GET /wallets/{id}/payouts/{payoutId}", Map.of("id", "faucet", "payoutId", payout), null);
    }

    private void assets() throws IOException, InterruptedException {
        String define =
                "{\"operations\":[{\"kind\":\"define\",\"definition\":{\"symbol\":\"FUZZ\",\"controllable\":true}},"
                        + "{\"kind\":\"issue\",\"asset\":\"FUZZ\",\"amount\":5,\"recipient\":\"" + ADDRESS + "\"}]}";
        Map<String, String> transfer =
                Map.of("transferId", good("POST /wallets/{id}/operations", Map.of("id", "faucet"), define));
        Request look = request("GET /transfers/{transferId}", transfer, null);
        Rounds.await().until(() -> {
            chain.mine();
            return client.send(look, null).body().contains("\"state\":\"final\"");
        });
        ids.add("FUZZ");
        Map<String, String> asset = Map.of("asset", "FUZZ");
        good("GET /transfers/{transferId}/receipt", transfer, null);
        good("GET /wallets/{id}/assets", Map.of("id", "faucet"), null);
        good("GET /assets", Map.of(), null);
        good("GET /assets/{asset}", asset, null);
        good("PUT /assets/{asset}/validity", asset, "{\"months\":6}");
        good("GET /assets/{asset}/shops", asset, null);
        good("GET /assets/{asset}/statement", asset, null);
        good("GET /assets/{asset}/statement.csv", asset, null);
        good("GET /genesis", Map.of(), null);
    }

    private void holds() throws IOException, InterruptedException {
        JsonNode payee = answer(request("POST /wallets", Map.of(), "{\"label\":\"hotel\"}"), null);
        String body = "{\"recipient\":\"" + payee.path("address").asText() + "\",\"amount\":5,\"seconds\":2592000}";
        for (String end : List.of("take", "accept", "release")) {
            Request look = request(
                    "GET /transfers/{transferId}",
                    Map.of("transferId", good("POST /wallets/{id}/holds", Map.of("id", "faucet"), body)),
                    null);
            Rounds.await().until(() -> {
                chain.mine();
                return client.send(look, null).body().contains("\"state\":\"final\"");
            });
            Map<String, String> hold = Map.of(
                    "id",
                    payee.path("id").asText(),
                    "holdId",
                    answer(look, null).at("/operations/0/hold/id").asText());
            good("GET /wallets/{id}/holds/{holdId}", hold, null);
            good("POST /wallets/{id}/holds/{holdId}/" + end, hold, "{}");
        }
        good("GET /wallets/{id}/holds", Map.of("id", "faucet"), null);
    }

    private void sales() throws IOException, InterruptedException {
        Map<String, String> customer =
                Map.of("id", good("POST /wallets", Map.of(), "{\"label\":\"hanako\",\"reference\":\"customer-2\"}"));
        String lost = good("POST /wallets/{id}/cards", customer, null);
        good("DELETE /wallets/{id}/cards/{cardId}", Map.of("id", customer.get("id"), "cardId", lost), null);
        JsonNode card = answer(request("POST /wallets/{id}/cards/lost", customer, null), null);
        good("GET /wallets/{id}/cards", customer, null);
        good("POST /wallets/{id}/enrollers", customer, null);
        good("DELETE /wallets/{id}/enrollers", customer, null);
        String presented = "{\"card\":\"" + card.path("code").asText() + "\",\"asset\":\"FUZZ\"";
        good("POST /cards/balance", Map.of(), presented + "}");
        good(
                "POST /cards/view",
                Map.of(),
                "{\"secret\":\"" + card.path("link").asText().replace("card#", "") + "\"}");
        String till = "{\"name\":\"till\",\"role\":\"till\",\"shop\":\"faucet\",\"assets\":[{\"asset\":\"FUZZ\"}]}";
        answer(
                request("GET /tills/current", Map.of(), null),
                answer(request("POST /keys", Map.of(), till), null)
                        .path("secret")
                        .asText());
        good("POST /sales?shop=faucet", Map.of(), presented + ",\"order\":\"bank\",\"earnAmount\":5}");
        Map<String, String> order = Map.of("order", "bank");
        Rounds.await().until(() -> {
            chain.mine();
            return answer(request("GET /sales/{order}?shop=faucet", order, null), null)
                    .path("state")
                    .asText()
                    .equals("final");
        });
        good("GET /sales/{order}/receipt?shop=faucet", order, null);
        good("GET /wallets/{id}/settlement?asset=FUZZ", customer, null);
        good("GET /wallets/{id}/settlement.csv?asset=FUZZ", customer, null);
        String earned = answer(request("GET /wallets/{id}/received?asset=FUZZ", customer, null), null)
                .at("/received/0/id")
                .asText();
        good("GET /received/{paymentId}/receipt", Map.of("paymentId", earned), null);
        good("GET /sales?shop=faucet&asset=FUZZ", Map.of(), null);
        good("POST /sales/{order}/refunds?shop=faucet", order, "{}");
        String accounts = "{\"holder\":\"" + ADDRESS + "\",\"recipient\":\""
                + new Address("rns", PublicKey.fromHex("22".repeat(32))) + "\"}";
        String recovery = good("POST /assets/{asset}/recoveries", Map.of("asset", "FUZZ"), accounts);
        good("GET /assets/{asset}/recoveries/{recoveryId}", Map.of("asset", "FUZZ", "recoveryId", recovery), null);
    }

    private void jointAccounts() throws IOException, InterruptedException {
        Map<String, String> path = new HashMap<>(
                Map.of("id", good("POST /wallets", Map.of(), "{\"label\":\"bank\",\"reference\":\"member-1\"}")));
        String own = answer(request("GET /wallets/{id}/signer", path, null), null)
                .path("line")
                .asText();
        PrivateKey other = JointMember.key(1);
        String signers = "{\"name\":\"treasury\",\"required\":%d,\"signers\":[%s\"cafe=" + Ecdsa.keyOf(other) + "\"]}";
        String accounts = "/wallets/{id}/joint-accounts";
        String proposal = "/wallets/{id}/proposals/{digest}";
        for (String policy : List.of(
                signers.formatted(1, ""),
                signers.formatted(2, "\"" + own + "\",\"hotel=" + Ecdsa.keyOf(JointMember.key(2)) + "\","))) {
            if (path.containsKey("address")) {
                good("POST " + proposal + "/discard", path, null);
                good("DELETE " + accounts + "/{address}", path, null);
            }
            path.put(
                    "address",
                    answer(request("POST " + accounts, path, policy), null)
                            .path("address")
                            .asText());
            chain.fund(Address.parse(path.get("address"), "rns").key(), 1_000_000);
            Request propose = request("POST " + accounts + "/{address}/proposals", path, PAYMENT);
            path.put("digest", answer(propose, null).path("digest").asText());
        }
        ids.addAll(List.of(path.get("address"), path.get("digest")));
        good("PATCH " + accounts + "/{address}", path, "{\"name\":\"reserve\"}");
        good("GET " + accounts + "/{address}", path, null);
        good("GET /joint-accounts", Map.of(), null);
        good("GET /proposals", Map.of(), null);
        good("GET " + proposal + "/digest.bin", path, null);
        good("POST " + proposal + "/sign", path, null);
        good("POST " + proposal + "/decline", path, null);
        JointDraft draft = chain.queue().all().getFirst().draft();
        JointDraft rival = JointDraft.of(
                TransferBody.of(draft.blank().networkId(), draft.sender(), 0, draft.sender(), Amount.ofMon(1))
                        .withFee(draft.blank().fee()),
                draft.policy());
        byte[] signature =
                Ecdsa.sign(other, draft.digest(chain.network()).toBytes()).toBytes();
        good(
                "POST " + proposal + "/signatures",
                path,
                "{\"file\":\"" + Base64.getEncoder().encodeToString(signature) + "\"}");
        chain.mineExactly(List.of(JointProposal.unsigned(rival)
                .signedBy(other, chain.network())
                .signedBy(JointMember.key(2), chain.network())
                .toTransaction()
                .orElseThrow()));
        Rounds.await()
                .until(() -> answer(request("GET " + proposal, path, null), null)
                        .path("state")
                        .asText()
                        .equals("lost"));
        good("POST " + proposal + "/repeat", path, null);
    }

    private void approvals() throws IOException, InterruptedException {
        Answer key = client.send(request("POST /keys", Map.of(), "{\"name\":\"asker\",\"role\":\"spender\"}"), null);
        String asker = JSON.readTree(key.body()).path("secret").asText();
        good("PUT /wallets/{id}/policy", Map.of("id", "faucet"), "{\"approvalAbove\":4000}");
        good("GET /wallets/{id}/policy", Map.of("id", "faucet"), null);
        good("GET /approvals", Map.of(), null);
        good("GET /approvals/{approvalId}", approval(asker), null);
        good("POST /approvals/{approvalId}/approve", approval(asker), null);
        good("POST /approvals/{approvalId}/refuse", approval(asker), null);
        good("POST /approvals/{approvalId}/withdraw", approval(null), null);
    }

    private Map<String, String> approval(@Nullable String asker) throws IOException, InterruptedException {
        Answer asked = client.send(request("POST /wallets/{id}/transfers", Map.of("id", "faucet"), MUCH), asker);
        return Map.of("approvalId", JSON.readTree(asked.body()).path("id").asText("none"));
    }

    private void others() throws IOException, InterruptedException {
        good("PUT /contacts/{name}", Map.of("name", "Aiko"), "{\"address\":\"" + ADDRESS + "\",\"note\":\"Fridays\"}");
        good("PUT /contacts?name=Ren", Map.of(), "{\"address\":\"" + ADDRESS + "\"}");
        good("DELETE /contacts?name=Ren", Map.of(), null);
        good("GET /contacts", Map.of(), null);
        good("DELETE /contacts/{name}", Map.of("name", "Aiko"), null);
        String key = good("POST /keys", Map.of(), "{\"name\":\"shop\",\"role\":\"reader\"}");
        good("GET /keys", Map.of(), null);
        good("DELETE /keys/{keyId}", Map.of("keyId", key), null);
        good("GET /audit", Map.of(), null);
        String hook = good("POST /webhooks", Map.of(), "{\"label\":\"shop\",\"url\":\"http://127.0.0.1:9/\"}");
        Map<String, String> webhook = Map.of("webhookId", hook);
        good("GET /webhooks", Map.of(), null);
        good("GET /webhooks/{webhookId}/deliveries", webhook, null);
        good("POST /webhooks/{webhookId}/test", webhook, null);
        good("POST /webhooks/{webhookId}/retry", webhook, null);
        good("PATCH /webhooks/{webhookId}", webhook, "{\"url\":\"http://127.0.0.1:9/moved\"}");
        good("POST /webhooks/{webhookId}/secret", webhook, null);
        good("DELETE /webhooks/{webhookId}", webhook, null);
        good("POST /backup", Map.of(), "{\"passphrase\":\"correct horse battery staple\"}");
        good("POST /restore/release", Map.of(), null);
        good("GET /restore/review", Map.of(), null);
        good("POST /restore/confirm", Map.of(), null);
        good("POST /restore/skip-nodes", Map.of(), null);
        good("POST /ledger/adopt", Map.of(), "{\"payAgain\":false}");
    }

    private void vault() throws IOException, InterruptedException {
        good("GET /vault", Map.of(), null);
        good("POST /vault/lock", Map.of(), null);
        good("POST /vault/unlock", Map.of(), "{}");
        good("POST /vault/passphrase", Map.of(), "{\"passphrase\":\"correct horse battery staple\"}");
        good("POST /vault/unlock", Map.of(), "{\"passphrase\":\"correct horse battery staple\"}");
    }

    /** The id of what it made, if anything. */
    private String good(String operation, Map<String, String> path, @Nullable String body)
            throws IOException, InterruptedException {
        return answer(request(operation, path, body), null).path("id").asText("none");
    }

    private JsonNode answer(Request request, @Nullable String key) throws IOException, InterruptedException {
        Answer answer = client.send(request, key);
        if (!answer.isGood()) {
            refused.add(answer + " for " + request);
            return JSON.nullNode();
        }
        served.put(request.operation(), request);
        JsonNode made = answer.body().startsWith("{") ? JSON.readTree(answer.body()) : JSON.nullNode();
        if (made.has("id")) {
            ids.add(made.path("id").asText());
        }
        return made;
    }

    private static Request request(String operation, Map<String, String> path, @Nullable String body) {
        String[] parts = operation.split(" ", 2);
        String filled = parts[1];
        for (Map.Entry<String, String> parameter : path.entrySet()) {
            filled = filled.replace("{" + parameter.getKey() + "}", parameter.getValue());
        }
        Map<String, String> headers = new HashMap<>();
        if (body != null) {
            headers.put("Content-Type", "application/json");
        }
        if (filled.endsWith("/closed-keys")
                || (body != null
                        && filled.matches(".*/(transfers|operations|payouts|refunds|faucet|holds|holds/.*)(\\?.*)?"))) {
            headers.put("Idempotency-Key", UUID.randomUUID().toString());
        }
        return new Request(operation.replaceFirst("\\?.*", ""), parts[0], filled, headers, body);
    }
}
