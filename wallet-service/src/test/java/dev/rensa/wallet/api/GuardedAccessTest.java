package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.access.ApiKeyStore;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.access.KeyExport;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.caller.AccessClocks;
import dev.rensa.wallet.fixture.FakeIssuer;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.GuardedSettings;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.store.WalletDatabase;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusMock;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@WithTestResource(FakeNetwork.class)
@WithTestResource(GuardedSettings.class)
public class GuardedAccessTest {

    private static final String KEY = "X-Rensa-Api-Key";
    private static final String ADMIN_KEY = GuardedSettings.ADMIN_KEY;
    private static final String RECIPIENT = new Address("rns", PublicKey.fromHex("11".repeat(32))).toString();
    private static final int ANONYMOUS_BURST = 2 * GuardedSettings.UNKNOWN_PER_SECOND;
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TestHTTPResource("/")
    URI base;

    @TestHTTPResource(value = "/status", tls = true)
    URI overTls;

    @Inject
    ApiKeyStore keys;

    @Inject
    AuditLog audit;

    @Inject
    AccessClocks clocks;

    @Inject
    WalletDatabase database;

    private FakeIssuer issuer;

    @Test
    void shouldAdmitOnlyTheAdministratorsOfTheSettingsUntilALossIsConfirmed() throws Exception {
        Rounds.await().until(() -> admin().get("/status").path("ready"));
        String stored = key("admin");
        Future<List<String>> earlierStream = listen(KEY, stored);
        Instant expiry = Instant.now().plus(Duration.ofHours(1));
        String person = issuer.token("ann", GuardedSettings.AUDIENCE, "admin", expiry);
        String reader = issuer.token("bob", GuardedSettings.AUDIENCE, "reader", expiry);
        database.update("INSERT INTO restore_review (id, cause, lost_from, lost_until, compared)"
                + " VALUES (1, 'restore', 1, 2, 1)");
        try {
            admin().get("/restore/review").then().body("open", equalTo(true)).body("lostUntilMillis", equalTo(2));

            problem(with(stored).get("/wallets"), 503, "restore-unconfirmed").header("Retry-After", notNullValue());
            problem(with(stored).post("/restore/confirm"), 503, "restore-unconfirmed");
            problem(bearer(reader).get("/wallets"), 503, "restore-unconfirmed");
            post(given(), "/cards/view", "{}").body("code", equalTo("restore-unconfirmed"));
            problem(given().get("/wallets"), 401, "credentials-required");
            given().get("/").then().statusCode(200);
            assertThat(with(stored).get("/status").jsonPath().getList("obstacles.code", String.class))
                    .contains("restore-unconfirmed");
            bearer(person).get("/wallets").then().statusCode(200);
            payUntilItEnds(earlierStream);
            problem(admin().post("/restore/confirm?lostUntilMillis=1"), 409, "changed-meanwhile");

            admin().post("/restore/confirm?lostUntilMillis=2").then().body("open", equalTo(false));

            with(stored).get("/wallets").then().statusCode(200);
            admin().get("/audit").then().body("entries[0].action", equalTo("restore-confirmed"));
        } finally {
            database.update("DELETE FROM restore_review");
            admin().get("/restore/review");
        }
    }

    @Test
    void shouldAskForCredentials() {
        problem(given().get("/wallets"), 401, "credentials-required").header("WWW-Authenticate", notNullValue());
        problem(given().header(KEY, "rnsk_wrong").get("/wallets"), 401, "credentials-refused");
        problem(given().contentType(ContentType.JSON).body("{").post("/wallets"), 401, "credentials-required");
        admin().get("/status").then().statusCode(200).body("access", equalTo("keys"));
    }

    @Test
    void shouldGiveNoKeyToAnAdministratorIfTheExportIsOff() {
        QuarkusMock.installMockForType((KeyExport) () -> false, KeyExport.class);

        post(admin(), "/backup", "{\"passphrase\":\"correct horse battery staple\"}")
                .statusCode(403)
                .body("code", equalTo("key-export-off"));
        post(admin(), "/wallets", "{\"label\":\"without words\"}")
                .statusCode(201)
                .body("mnemonic", nullValue());
    }

    @Test
    void shouldLetEachRoleDoItsOwn() {
        String reader = key("reader");
        String spender = key("spender");
        String approver = key("approver");
        String wallet = post(admin(), "/wallets", "{\"label\":\"till\"}")
                .statusCode(201)
                .extract()
                .path("id");

        for (String key : new String[] {reader, spender, approver}) {
            with(key).get("/wallets/" + wallet).then().statusCode(200);
            problem(
                    with(key)
                            .contentType(ContentType.JSON)
                            .body("{\"label\":\"x\"}")
                            .post("/wallets"),
                    403,
                    "role-missing");
            problem(with(key).get("/keys"), 403, "role-missing");
            problem(with(key).contentType(ContentType.JSON).body("{").post("/keys"), 403, "role-missing");
            problem(with(key).get("/audit"), 403, "role-missing");
        }
        for (String key : new String[] {reader, approver}) {
            problem(with(key).post("/wallets/" + wallet + "/accounts"), 403, "role-missing");
        }
        with(spender).post("/wallets/" + wallet + "/accounts").then().statusCode(201);
    }

    @ParameterizedTest
    @CsvSource({
        "admin, GET /keys; POST /keys; DELETE /keys/x; GET /audit; POST /wallets; PUT /wallets/faucet/policy;"
                + " POST /vault/lock; POST /vault/unlock; POST /vault/passphrase; POST /received/search;"
                + " GET /webhooks; POST /webhooks; DELETE /webhooks/x; POST /webhooks/x/test; POST /webhooks/x/retry;"
                + " PATCH /webhooks/x; POST /webhooks/x/secret;"
                + " GET /webhooks/x/deliveries; POST /backup; POST /restore/release; POST /ledger/adopt;"
                + " GET /restore/review; POST /restore/confirm; POST /restore/search;"
                + " POST /restore/skip-nodes",
        "spender, PATCH /wallets/faucet; POST /wallets/faucet/accounts; PATCH /wallets/faucet/accounts/0;"
                + " POST /wallets/faucet/transfers; POST /wallets/faucet/transfers/x/fee;"
                + " POST /wallets/faucet/transfers/x/cancel; POST /wallets/faucet/payouts; POST /transfers/batch; POST /approvals/x/withdraw",
        "approver, POST /approvals/x/approve; POST /approvals/x/refuse",
        "approver, POST /wallets/x/joint-accounts; PATCH /wallets/x/joint-accounts/y; DELETE /wallets/x/joint-accounts/y;"
                + " POST /wallets/x/joint-accounts/y/proposals; POST /wallets/x/proposals/y/sign;"
                + " POST /wallets/x/proposals/y/decline; POST /wallets/x/proposals/y/signatures;"
                + " POST /wallets/x/proposals/y/discard; POST /wallets/x/proposals/y/repeat"
    })
    void shouldLetNoOtherRoleCall(String role, String calls) {
        for (String other : List.of("reader", "spender", "approver")) {
            if (other.equals(role)) {
                continue;
            }
            String key = key(other);
            for (String call : calls.split("; ", -1)) {
                String[] methodAndPath = call.split(" ", -1);
                problem(
                        with(key).contentType(ContentType.JSON).body("{}").request(methodAndPath[0], methodAndPath[1]),
                        403,
                        "role-missing");
            }
        }
    }

    @Test
    void shouldConfirmAContactOnlyWithTheAddressThatAnApproverHasSaved() {
        Rounds.await().until(() -> admin().get("/status").path("ready"));
        String own = new Address("rns", PublicKey.fromHex("12".repeat(32))).toString();
        String spender = key("spender");

        saveContact(spender, RECIPIENT).then().body("confirmed", equalTo(false));
        saveContact(key("approver"), RECIPIENT).then().body("confirmed", equalTo(true));
        saveContact(spender, RECIPIENT).then().body("confirmed", equalTo(true));
        saveContact(spender, own).then().body("confirmed", equalTo(false));
        admin().get("/contacts").then().body("contacts.find { it.name == 'Roastery' }.confirmed", equalTo(false));

        String reader = key("reader");
        problem(saveContact(reader, own), 403, "role-missing");
        problem(with(reader).delete("/contacts/Roastery"), 403, "role-missing");
        problem(with(reader).delete("/contacts?name=Roastery"), 403, "role-missing");
        with(spender).delete("/contacts/Roastery").then().statusCode(204);
    }

    private Response saveContact(String key, String address) {
        return with(key)
                .contentType(ContentType.JSON)
                .body(Map.of("address", address))
                .put("/contacts?name=Roastery");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reader", "spender", "approver"})
    void shouldLetNoOtherRoleRestore(String role) {
        problem(with(key(role)).multiPart("file", "no backup").post("/restore"), 403, "role-missing");
    }

    @Test
    void shouldLetALimitedKeySpendFromItsOwnWalletsAlone() {
        Rounds.await().until(() -> admin().get("/status").path("ready"));
        String other =
                post(admin(), "/wallets", "{\"label\":\"other\"}").extract().path("id");
        String limited = "{\"name\":\"till\",\"role\":\"%s\",\"wallets\":[\"%s\"]}";
        String own = post(admin(), "/keys", limited.formatted("spender", "faucet"))
                .body("wallets", contains("faucet"))
                .extract()
                .path("secret");
        var stranger =
                post(admin(), "/keys", limited.formatted("spender", other)).extract();
        String payment = "{\"recipient\":\"" + RECIPIENT + "\",\"amount\":1}";

        String id = post(with(own), "/wallets/faucet/transfers", payment)
                .statusCode(202)
                .extract()
                .path("id");

        with(own).get("/transfers/" + id).then().statusCode(200);
        String item = "{\"walletId\":\"%s\",\"idempotencyKey\":\"k\",\"transfer\":" + payment + "}";
        post(
                        with(own),
                        "/transfers/batch",
                        "{\"transfers\":[" + item.formatted(other) + "," + item.formatted("faucet") + "]}")
                .body("results.status", contains(404, 202));
        with(own).get("/wallets").then().body("wallets.id", contains("faucet"));
        post(with(stranger.path("secret")), "/wallets/faucet/transfers", payment)
                .statusCode(404);
        problem(with(stranger.path("secret")).get("/transfers/" + id), 404, "unknown-transfer");
        post(admin(), "/keys", limited.formatted("admin", other)).statusCode(400);
        post(admin(), "/keys", limited.formatted("spender", "nowhere")).statusCode(404);
    }

    @Test
    void shouldShowASecretOnceAndForgetARevokedKey() {
        var made = post(admin(), "/keys", "{\"name\":\"for a day\",\"role\":\"reader\"}")
                .statusCode(201)
                .extract();
        String secret = made.path("secret");
        String id = made.path("id");
        with(secret).get("/wallets").then().statusCode(200);
        admin().get("/keys").then().body("keys.find { it.id == '" + id + "' }.secret", nullValue());

        admin().delete("/keys/" + id).then().statusCode(204);

        problem(with(secret).get("/wallets"), 401, "credentials-refused");
        problem(admin().delete("/keys/" + id), 404, "unknown-key");
        admin().get("/audit")
                .then()
                .statusCode(200)
                .body("entries.action", hasItem("key-revoked"))
                .body("entries.actor", hasItem("key:configured-admin"));
        problem(
                admin().contentType(ContentType.JSON)
                        .body("{\"name\":\"x\",\"role\":\"king\"}")
                        .post("/keys"),
                400,
                "malformed-request");
    }

    @Test
    void shouldTakeTokensOfTheIssuerWithTheRolesThatTheyClaim() {
        Instant later = Instant.now().plusSeconds(300);
        String reader = issuer.token("ann", GuardedSettings.AUDIENCE, "reader", later);
        String admin = issuer.token("bob", GuardedSettings.AUDIENCE, "admin", later);

        bearer(reader).get("/wallets").then().statusCode(200);
        problem(bearer(reader).get("/keys"), 403, "role-missing");
        bearer(admin).get("/keys").then().statusCode(200);
        post(bearer(admin), "/keys", "{\"name\":\"from a token\",\"role\":\"reader\"}")
                .statusCode(201)
                .body("createdBy", equalTo("token:bob"));
        post(
                        bearer(issuer.token("key:configured-admin", GuardedSettings.AUDIENCE, "admin", later)),
                        "/keys",
                        "{\"name\":\"in disguise\",\"role\":\"reader\"}")
                .statusCode(201)
                .body("createdBy", equalTo("token:key:configured-admin"));
        problem(
                bearer(issuer.token("eve", GuardedSettings.AUDIENCE, "friend", later))
                        .get("/wallets"),
                403,
                "role-missing");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"realm_access\":{\"roles\":[\"admin\"]}",
                "\"resource_access\":{\"rensa-wallet\":{\"roles\":[\"admin\"]}}",
                "\"groups\":[],\"realm_access\":{\"roles\":[\"admin\"]}",
                "\"roles\":[\"admin\"],\"scope\":\"admin\""
            })
    void shouldTakeRolesFromNoOtherClaim(String claims) {
        problem(bearer(issuer.tokenWith("eve", claims)).get("/wallets"), 403, "role-missing");
    }

    @Test
    void shouldNameAPersonWhoApprovesOrRequestsAndKnowThemUnderAnotherName() {
        Rounds.await().until(() -> admin().get("/status").path("ready"));
        String payment = "{\"recipient\":\"" + RECIPIENT + "\",\"amount\":2}";
        String policy = "/wallets/faucet/policy";
        admin().contentType(ContentType.JSON)
                .body("{\"approvalAbove\":1}")
                .put(policy)
                .then()
                .statusCode(200);
        try {
            String approval = post(signedIn("1", "ann"), "/wallets/faucet/transfers", payment)
                    .body("requestedBy", equalTo("token:1 (ann)"))
                    .extract()
                    .path("id");
            String approve = "/approvals/" + approval + "/approve";

            problem(signedIn("1", "bob").post(approve), 403, "same-person");
            problem(bearer(issuer.tokenWith("1", "\"groups\":[\"admin\"]")).post(approve), 403, "same-person");
            signedIn("1", "山田\\n(花子)")
                    .post("/approvals/" + approval + "/withdraw")
                    .then()
                    .body("decidedBy", equalTo("token:1 (山田?(花子))"));
        } finally {
            admin().contentType(ContentType.JSON).body("{}").put(policy).then().statusCode(200);
        }
    }

    @Test
    void shouldOfferSignOutOnlyAtTheHostForPeople() {
        String link = "href=\"/oauth2/sign_out?rd=https%3A%2F%2Flogin.example%2Flogout\"";

        assertThat(signedIn("1", "ann").get("/").asString()).contains(link);
        assertThat(given().get("/").asString()).doesNotContain("sign_out");
    }

    @Test
    void shouldLetNoForeignPageReadWithASession() {
        problem(signedIn("1", "ann").header("Origin", "https://shop.example").get("/wallets"), 403, "foreign-origin");
    }

    /** A call as oauth2-proxy forwards it. */
    private RequestSpecification signedIn(String subject, String name) {
        String claims = "\"groups\":[\"admin\"],\"preferred_username\":\"%s\"".formatted(name);
        return bearer(issuer.tokenWith(subject, claims)).header("Host", GuardedSettings.SIGN_IN_HOST);
    }

    @Test
    void shouldTakeATokenForAnEnrollerButNotForATill() {
        Instant later = Instant.now().plusSeconds(300);

        post(bearer(issuer.token("ann", GuardedSettings.AUDIENCE, "enroller", later)), "/wallets", "{\"label\":\"x\"}")
                .statusCode(201)
                .body("mnemonic", nullValue());
        problem(
                bearer(issuer.token("eve", GuardedSettings.AUDIENCE, "till", later))
                        .get("/sales/1?shop=faucet"),
                403,
                "role-missing");
    }

    @Test
    void shouldRefuseTokensThatAreForgedStaleOrForOthers() {
        Instant later = Instant.now().plusSeconds(300);

        for (String token : new String[] {
            issuer.forgedToken("eve", GuardedSettings.AUDIENCE, "admin", later),
            issuer.token("eve", GuardedSettings.AUDIENCE, "admin", Instant.now().minusSeconds(300)),
            issuer.token("eve", "another-service", "admin", later),
            "nonsense"
        }) {
            problem(bearer(token).get("/keys"), 401, "credentials-refused");
        }
    }

    @Test
    void shouldRefusePagesOfOtherOriginsAndNamesThatAreNotThisMachines() {
        problem(
                admin().header("Origin", "https://evil.example")
                        .contentType(ContentType.JSON)
                        .body("{}")
                        .post("/wallets"),
                403,
                "foreign-origin");
        problem(admin().header("Host", "evil.example").get("/wallets"), 403, "foreign-origin");
    }

    @Test
    void shouldSayThatAProxyDroppedThePort() {
        problem(
                        admin().header("Host", "localhost")
                                .header("Origin", "https://localhost:8443")
                                .contentType(ContentType.JSON)
                                .body("{}")
                                .post("/wallets"),
                        403,
                        "foreign-origin")
                .body("detail", containsString("dropped the port from the Host header"));
    }

    @Test
    @Tag("slow")
    void shouldFollowTheIssuerToANewAuthority() throws Exception {
        issuer.renew();

        String token = issuer.token(
                "ann", GuardedSettings.AUDIENCE, "reader", Instant.now().plusSeconds(600));
        Rounds.await()
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> bearer(token).get("/wallets").then().statusCode(200));
    }

    @Test
    void shouldServeOverTls() {
        given().relaxedHTTPSValidation()
                .header(KEY, ADMIN_KEY)
                .get(overTls)
                .then()
                .statusCode(200);
        assertThat(overTls.getScheme()).isEqualTo("https");
    }

    @Test
    void shouldLimitHowOftenAnonymousClientsAsk() {
        HttpResponse<String> refused = exceedLimit(i -> status().header(KEY, "guess " + i));

        assertThat(refused.body()).contains("\"code\":\"too-many-requests\"");
        assertThat(refused.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(refused.headers().firstValue("Retry-After")).isPresent();
        admin().get("/status").then().statusCode(200);
    }

    @Test
    void shouldServeTheFilesOfTwoPagesToOneAddress() {
        var file = HttpRequest.newBuilder(base.resolve("/assets/wallet/main.js"));
        clocks.stopRates();

        var signedIn = file.copy().header("Authorization", "Bearer not-yet-verified");

        var answers = IntStream.range(0, 140)
                .mapToObj(i -> CLIENT.sendAsync(
                        (i % 2 == 0 ? file : signedIn).build(), HttpResponse.BodyHandlers.discarding()))
                .toList();

        assertThat(answers).extracting(answer -> answer.join().statusCode()).containsOnly(200);
        exceedLimit(i -> file.copy().header(KEY, "guess " + i));
        var detour = HttpRequest.newBuilder(URI.create(base + "assets/../accounts/" + RECIPIENT + "/qr.svg"));
        exceedLimit(i -> detour);
    }

    @Test
    void shouldAcceptANewKeyOfAnotherReplicaAtOnce() {
        KeyRing other = new KeyRing(keys, audit, Optional.empty(), true, new SecureRandom(), Clock.systemUTC());

        // A scheduled refresh may find one of these keys, but not all.
        for (WalletScope scope : List.of(WalletScope.ALL, new WalletScope(Set.of("faucet")), WalletScope.ALL)) {
            String secret = other.create("new", Role.READER, scope, "test").secret();
            with(secret).get("/wallets").then().statusCode(200);
        }
        String spender =
                other.create("new", Role.SPENDER, WalletScope.ALL, "test").secret();
        with(spender)
                .contentType(ContentType.JSON)
                .body("{" + " ".repeat(10_000) + "\"label\":\"faucet\"}")
                .patch("/wallets/faucet")
                .then()
                .statusCode(200);
        KeyRing.Created revoked = other.create("gone", Role.READER, WalletScope.ALL, "test");
        admin().delete("/keys/" + revoked.key().id()).then().statusCode(204);
        problem(with(revoked.secret()).get("/wallets"), 401, "credentials-refused");
    }

    /** Many failed attempts use up the limit for anonymous requests. */
    @AfterEach
    void letAnonymousInAgain() {
        clocks.reset();
    }

    @Test
    void shouldCountATokenThatDoesNotHoldAsAnonymous() {
        String known = issuer.token(
                "ann", GuardedSettings.AUDIENCE, "reader", Instant.now().plusSeconds(300));
        bearer(known).get("/wallets").then().statusCode(200);

        exceedLimit(i -> status().header("Authorization", "Bearer nonsense." + i + ".x"));
        bearer(known).get("/wallets").then().statusCode(200);
    }

    /** Neither a page that asks for nothing, nor the limit's own refusal, nor a path that is not there makes it known. */
    @Test
    void shouldNeverTakeATokenForKnownThatNobodyChecked() {
        String known = issuer.token(
                "ann", GuardedSettings.AUDIENCE, "reader", Instant.now().plusSeconds(300));
        bearer(known).get("/wallets").then().statusCode(200);
        List<String> paths = List.of("/", "/wallets", "/no-such-path");
        clocks.stopRates();

        long passed = IntStream.range(0, 3 * ANONYMOUS_BURST)
                .map(i -> bearer("one.nonsense.token")
                        .get(paths.get(i % paths.size()))
                        .statusCode())
                .filter(status -> status != 429)
                .count();

        assertThat(passed).isLessThanOrEqualTo(ANONYMOUS_BURST);
        bearer(known).get("/wallets").then().statusCode(200);
    }

    @Test
    void shouldCountGuessersAsAnonymousThoughTheyBringTokensToo() {
        exceedLimit(i -> status().header("Authorization", "Bearer nonsense").header(KEY, "guess " + i));
    }

    @Test
    void shouldEndAStreamWithTheKeyOrTokenThatOpenedIt() throws Exception {
        Rounds.await().until(() -> admin().get("/status").path("ready"));
        var made = post(admin(), "/keys", "{\"name\":\"listener\",\"role\":\"reader\"}")
                .statusCode(201)
                .extract();
        Instant expiry = Instant.now().plus(Duration.ofHours(1));
        String token = issuer.token("ann", GuardedSettings.AUDIENCE, "reader", expiry);
        List<Future<List<String>>> streams =
                List.of(listen(KEY, made.path("secret")), listen("Authorization", "Bearer " + token));

        admin().delete("/keys/" + made.path("id")).then().statusCode(204);
        payUntilItEnds(streams.get(0));

        assertThat(streams.get(0).get()).noneMatch(line -> line.startsWith("data:{\""));
        assertThat(streams.get(1)).isNotDone();

        clocks.setSessionTime(expiry);
        payUntilItEnds(streams.get(1));

        assertThat(streams.get(1).get()).isNotEmpty();
    }

    @Test
    void shouldEndAStreamAtTheHostForPeopleAndLetNoCacheKeepIt() throws Exception {
        Rounds.await().until(() -> admin().get("/status").path("ready"));
        // A key never expires, so only the host can end this stream.
        RequestSpecification person = admin().header("Host", GuardedSettings.SIGN_IN_HOST);
        Future<String> caching = CompletableFuture.supplyAsync(
                () -> {
                    var stream = person.get("/events");
                    assertThat(stream.asString()).contains("position");
                    return stream.header("Cache-Control");
                },
                Thread::startVirtualThread);
        AtomicInteger minutes = new AtomicInteger();

        Rounds.await().until(() -> {
            clocks.setSessionTime(Instant.now().plus(Duration.ofMinutes(minutes.addAndGet(2))));
            post(admin(), "/wallets/faucet/transfers", "{\"recipient\":\"" + RECIPIENT + "\",\"amount\":1}")
                    .statusCode(202);
            return caching.isDone();
        });

        assertThat(caching.get()).isEqualTo("no-store");
    }

    private static void payUntilItEnds(Future<?> stream) {
        Rounds.await().until(() -> {
            post(admin(), "/wallets/faucet/transfers", "{\"recipient\":\"" + RECIPIENT + "\",\"amount\":1}")
                    .statusCode(202);
            return stream.isDone();
        });
    }

    private HttpRequest.Builder status() {
        return HttpRequest.newBuilder(base.resolve("/status"));
    }

    /** Sends requests until one is refused. */
    private HttpResponse<String> exceedLimit(IntFunction<HttpRequest.Builder> request) {
        clocks.stopRates();
        return IntStream.rangeClosed(0, ANONYMOUS_BURST)
                .mapToObj(i -> CLIENT.sendAsync(request.apply(i).build(), HttpResponse.BodyHandlers.ofString())
                        .join())
                .filter(answer -> answer.statusCode() == 429)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no request was refused with status 429"));
    }

    /** What a stream tells until it ends; returns when it is open. */
    private Future<List<String>> listen(String header, String value) throws Exception {
        HttpResponse<Stream<String>> stream = CLIENT.send(
                HttpRequest.newBuilder(base.resolve("/events"))
                        .header(header, value)
                        .build(),
                HttpResponse.BodyHandlers.ofLines());
        assertThat(stream.statusCode()).isEqualTo(200);
        var told = new CompletableFuture<List<String>>();
        Thread.ofVirtual().start(() -> told.complete(stream.body().toList()));
        return told;
    }

    private static RequestSpecification admin() {
        return with(ADMIN_KEY);
    }

    private static RequestSpecification with(String key) {
        return given().header(KEY, key);
    }

    private static RequestSpecification bearer(String token) {
        return given().header("Authorization", "Bearer " + token);
    }

    private static String key(String role) {
        return post(admin(), "/keys", "{\"name\":\"a " + role + "\",\"role\":\"" + role + "\"}")
                .statusCode(201)
                .extract()
                .path("secret");
    }

    private static ValidatableResponse post(RequestSpecification who, String path, String body) {
        return who.contentType(ContentType.JSON).body(body).post(path).then();
    }

    private static ValidatableResponse problem(io.restassured.response.Response answer, int status, String code) {
        return answer.then()
                .statusCode(status)
                .contentType("application/problem+json")
                .body("code", equalTo(code))
                .body("status", equalTo(status));
    }
}
