package dev.rensa.client;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.event.EventSelection;
import dev.rensa.client.event.EventSubscription;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.WalletConnection;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.ServiceStatus;
import dev.rensa.client.view.Treasury;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client of one Rensa wallet service. Create one for the whole program; threads may share it.
 *
 * <pre>{@code
 * Rensa rensa = Rensa.builder("http://127.0.0.1:8090").apiKey(key).build();
 * RensaWallet cafe = rensa.wallets().getOrCreate("cafe");
 * RensaWallet hanako = rensa.wallets().getOrCreate("customer-1234");
 * cafe.issue(Quantity.of(500, "POINT"), hanako.address()).idempotencyKey("order-4711").sendAndWait();
 * }</pre>
 *
 * <p>Every call blocks, and throws a subclass of {@link RensaException} if it fails.
 */
public final class Rensa implements AutoCloseable {

    /** The address of the wallet service that {@code ./rensa up} starts. */
    public static final String LOCAL_URL = "http://127.0.0.1:8090";

    private final WalletCalls calls;

    private Rensa(WalletCalls calls) {
        this.calls = calls;
    }

    /** A client without a key, for a service on this machine that has none. It connects at its first call. */
    public static Rensa at(String url) {
        return builder(url).build();
    }

    /** A client for {@code RENSA_WALLET_URL}, by default {@value #LOCAL_URL}, with {@code RENSA_API_KEY} if it is set. */
    public static Rensa fromEnvironment() {
        String key = System.getenv().getOrDefault("RENSA_API_KEY", "");
        Builder builder = builder(System.getenv().getOrDefault("RENSA_WALLET_URL", LOCAL_URL));
        return (key.isBlank() ? builder : builder.apiKey(key)).build();
    }

    /** Starts a client with settings. The URL may have a path, for a service behind a proxy. */
    public static Builder builder(String url) {
        return new Builder(url);
    }

    /** Creates and finds wallets, which pay and have balances. */
    public WalletDirectory wallets() {
        return new WalletDirectory(calls);
    }

    /** The payments of all wallets: their states, lists and receipts. */
    public PaymentJournal payments() {
        return new PaymentJournal(calls);
    }

    /** Every change of a balance of all wallets. */
    public EntryBook entries() {
        return new EntryBook(calls, HttpCall::get);
    }

    /** The assets of the network, and their statements. */
    public AssetCatalog assets() {
        return new AssetCatalog(calls);
    }

    /** The cards that customers show at a till. */
    public CardDesk cards() {
        return new CardDesk(calls);
    }

    /** Sales and refunds, for a client with the key of a till. */
    public TillDesk till() {
        return new TillDesk(calls, null);
    }

    /** The same for an administrator, who names the shop's wallet and has no daily limits. */
    public TillDesk till(String shopWalletId) {
        return new TillDesk(calls, Objects.requireNonNull(shopWalletId, "shopWalletId"));
    }

    /** The address book. */
    public ContactBook contacts() {
        return new ContactBook(calls);
    }

    /** Payments that need a second person. */
    public ApprovalDesk approvals() {
        return new ApprovalDesk(calls);
    }

    /** The joint accounts of all wallets. {@link RensaWallet#treasuries} acts for one of them. */
    public List<Treasury> treasuries() {
        return TreasuryDesk.all(calls);
    }

    /** API keys. */
    public AccessKeys keys() {
        return new AccessKeys(calls);
    }

    /** The review after a restore. */
    public RestoreDesk restores() {
        return new RestoreDesk(calls);
    }

    /** Webhooks. */
    public WebhookEndpoints webhooks() {
        return new WebhookEndpoints(calls);
    }

    /** Asks the faucet of a test network for coins. The order takes no memo, account or fee. */
    @CheckReturnValue
    public PaymentOrder faucet(Coins coins, String recipient) {
        JsonObject body = JsonObject.EMPTY.with("address", recipient).with("amount", coins.mon());
        return new PaymentOrder(calls, HttpCall.of("POST", "faucet"), body);
    }

    /** Opens a stream of all selected events from now on. Close it after use. */
    public EventSubscription events(EventSelection selection) {
        return EventSubscription.open(calls.http, selection, null);
    }

    /**
     * Opens a stream that continues an earlier one.
     *
     * @param after the id of the last event that was processed, or {@code 0} for the beginning
     */
    public EventSubscription events(EventSelection selection, String after) {
        return EventSubscription.open(calls.http, selection, after);
    }

    /** The state of the service and its network. */
    public ServiceStatus status() {
        return new ServiceStatus(calls.http.json(HttpCall.get("status")));
    }

    /** The network's genesis document as JSON. Whoever distrusts this service needs it from another source. */
    public String genesis() {
        return new String(calls.http.bytes(HttpCall.get("genesis")), StandardCharsets.UTF_8);
    }

    /** For routes without a method here, such as policies and the vault. It has the same key and repetitions. */
    public WalletConnection connection() {
        return calls.http;
    }

    /** Ends its event streams, and releases its connections after running calls have ended. */
    @Override
    public void close() {
        calls.http.close();
    }

    @Override
    public String toString() {
        return "Rensa at " + calls.http.url();
    }

    /** The settings of a client. */
    public static final class Builder {

        private final String url;
        private Supplier<Map<String, String>> credentials = Map::of;
        private final Map<String, String> headers = new HashMap<>();
        private Duration timeout = Duration.ofSeconds(30);
        private Duration retryTime = Duration.ofSeconds(10);
        private Duration waitTime = Duration.ofSeconds(60);
        private @Nullable HttpClient client;

        private Builder(String url) {
            this.url = url;
        }

        /** An API key. A file's byte order mark and the white space around the key are removed. */
        public Builder apiKey(String key) {
            Map<String, String> header =
                    Map.of("X-Rensa-Api-Key", key.replace("\uFEFF", "").strip());
            credentials = () -> header;
            return this;
        }

        /** Tokens of an identity provider instead of a key. The supplier is asked before every request. */
        public Builder bearerToken(Supplier<String> tokens) {
            credentials = () -> Map.of("Authorization", "Bearer " + tokens.get());
            return this;
        }

        /** A further header of every request, for a gateway or a proxy in front of the wallet. */
        public Builder header(String name, String value) {
            headers.put(name, value);
            return this;
        }

        /** How long one attempt may take, in addition to its wait for finality. The default is 30 s. */
        public Builder timeout(Duration time) {
            timeout = time;
            return this;
        }

        /** How long after its first failure a call is repeated, where that is safe. The default is 10 s; zero is never. */
        public Builder retryTime(Duration time) {
            retryTime = time;
            return this;
        }

        /** How long {@code sendAndWait()} waits. The default is 60 s; a network that mines may need more. */
        public Builder waitTime(Duration time) {
            waitTime = time;
            return this;
        }

        /** An HTTP client of your own, for a proxy or a private certificate authority. It must not follow redirects. */
        public Builder httpClient(HttpClient http) {
            client = http;
            return this;
        }

        /**
         * Creates the client. It connects at its first call.
         *
         * @throws IllegalArgumentException if the URL is not one of HTTP or HTTPS, or the timeout is below 1 ms
         */
        public Rensa build() {
            Objects.requireNonNull(waitTime, "waitTime");
            Map<String, String> further = Map.copyOf(headers);
            Supplier<Map<String, String>> identity = credentials;
            Supplier<Map<String, String>> all = () -> {
                Map<String, String> both = new HashMap<>(further);
                both.putAll(identity.get());
                return both;
            };
            WalletConnection http = new WalletConnection(URI.create(url), all, timeout, retryTime, client);
            return new Rensa(new WalletCalls(http, waitTime));
        }
    }
}
