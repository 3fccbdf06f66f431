package dev.rensa.client.joint;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.joint.ProposalsView.ChangedPolicyView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.AssetCalendar;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.ExecutionResult;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.Standing;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.Transaction;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A state that only the protocol's own rules change, behind the routes of a node that a proposal reads. */
final class RealLedger implements StateReader {

    /** So that the library must follow {@code next}. */
    private static final int PAGE_LOTS = 2;

    final Genesis genesis;
    long timeMillis;

    /** How many transactions of each account seem to wait for a block. */
    int waiting;

    /** The entries of the queue of proposals. */
    final List<JsonObject> queue = new ArrayList<>();

    private final String networkHash;
    private final Map<StateKey, StateEntry> entries = new LinkedHashMap<>();

    RealLedger(Genesis genesis) {
        this.genesis = genesis;
        this.networkHash = genesis.networkHash().toHex();
        this.timeMillis = genesis.timestampMillis();
    }

    @Override
    public StateEntry entry(StateKey key) {
        return entries.getOrDefault(key, key.absent());
    }

    void put(StateEntry entry) {
        entries.put(entry.stateKey(), entry);
    }

    BlockContext context() {
        return new BlockContext(JointAccount.RULES_OF_CHANGES, timeMillis, genesis.coinSymbol());
    }

    /** Carries a transaction out, or returns the code of its refusal. It checks no signature. */
    Optional<String> apply(Transaction transaction) {
        StateOverlay state = new StateOverlay(this);
        if (StateTransition.apply(transaction, context(), state) instanceof ExecutionResult.Rejected rejected) {
            return Optional.of(rejected.rejection().reason().code());
        }
        state.changed().forEach(this::put);
        return Optional.empty();
    }

    List<HoldTerms> openHolds() {
        return all(OpenHold.class).map(hold -> hold.stateKey().terms()).sorted().toList();
    }

    String address(PublicKey key) {
        return new Address(genesis.addressPrefix(), key).toString();
    }

    JsonObject answer(HttpCall call) {
        URI target = URI.create(call.target());
        String[] path = target.getPath().substring(1).split("/", -1);
        JsonObject answer = switch (path[0]) {
            case "status" ->
                JsonObject.EMPTY
                        .with("networkHash", networkHash)
                        .with("ledger", JsonObject.EMPTY.with("rules", 5).with("timeMillis", timeMillis));
            case "assets" -> assetView(named(path[1]));
            case "holds" -> holdView(path[1]);
            case "accounts" -> {
                PublicKey key = Address.parse(path[1], genesis.addressPrefix()).key();
                if (path.length == 2) {
                    yield accountView(key);
                }
                yield path[2].equals("lots") ? lotsView(key, query(target)) : queueView(key);
            }
            default -> throw new AssertionError(call);
        };
        return JsonObject.parse(answer.toJson());
    }

    private static Map<String, String> query(URI target) {
        return Arrays.stream(target.getQuery().split("&", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private AssetState named(String name) {
        return (name.length() == 64 ? asset(AssetId.fromHex(name)) : asset(name))
                .orElseThrow(() -> new RefusalException(404, "unknown-asset", name, -1));
    }

    private JsonObject accountView(PublicKey key) {
        return JsonObject.EMPTY
                .with("balance", account(key).balance().mon())
                .with("nextNonce", account(key).nextNonce())
                .with("height", 7)
                .with("pendingTransactions", waiting)
                .with("pendingNextNonce", account(key).nextNonce() + waiting);
    }

    private JsonObject queueView(PublicKey key) {
        return JsonObject.EMPTY
                .with(
                        "changedPolicy",
                        changedPolicy(key)
                                .map(ChangedPolicyView::of)
                                .map(policy -> JsonObject.EMPTY
                                        .with("revision", policy.revision())
                                        .with("required", policy.required())
                                        .with("keys", policy.keys()))
                                .orElse(null))
                .with("proposals", queue);
    }

    private JsonObject assetView(AssetState asset) {
        AssetDefinition definition = asset.definition();
        AssetTotals totals = AssetCalendar.at(timeMillis, asset, this);
        return JsonObject.EMPTY
                .with("id", asset.id().toHex())
                .with("issuer", address(asset.issuer()))
                .with("guardian", guardian(asset.id()).map(this::address).orElse(null))
                .with(
                        "totals",
                        JsonObject.EMPTY.with("issued", totals.issued()).with("outstanding", totals.outstanding()))
                .with(
                        "definition",
                        JsonObject.EMPTY
                                .with("creator", address(definition.creator()))
                                .with("symbol", definition.symbol())
                                .with("name", definition.name())
                                .with("decimals", definition.decimals())
                                .with("utcOffsetMinutes", definition.utcOffsetMinutes())
                                .with("cap", definition.cap() == 0 ? null : definition.cap())
                                .with("transferable", definition.is(AssetFlag.TRANSFERABLE))
                                .with("membersOnly", definition.is(AssetFlag.MEMBERS_ONLY))
                                .with("controllable", definition.is(AssetFlag.CONTROLLABLE)));
    }

    private JsonObject lotsView(PublicKey holder, Map<String, String> query) {
        JsonObject view = JsonObject.EMPTY.with("known", knows(holder));
        if (!query.containsKey("asset")) {
            return view;
        }
        AssetState asset = named(query.get("asset"));
        List<JsonObject> lots = all(Lot.class)
                .filter(lot -> lot.stateKey().holder().equals(holder))
                .filter(lot -> lot.stateKey().asset().equals(asset.id()))
                .sorted(Comparator.comparing(Lot::stateKey))
                .map(lot -> JsonObject.EMPTY
                        .with("lastDay", lot.stateKey().lastDay().toText())
                        .with("amount", lot.amount())
                        .with(
                                "expired",
                                lot.stateKey()
                                        .lastDay()
                                        .isBefore(asset.definition().dayAt(timeMillis))))
                .toList();
        int first = Integer.parseInt(query.getOrDefault("after", "0"));
        int end = Math.min(lots.size(), first + PAGE_LOTS);
        Standing standing = standing(holder, asset.id());
        JsonObject decided = JsonObject.EMPTY.with("member", standing.member()).with("frozen", standing.frozen());
        return view.with("lots", lots.subList(first, end))
                .with("standings", first > 0 || standing.isEmpty() ? List.of() : List.of(decided))
                .with("next", end < lots.size() ? Integer.toString(end) : null);
    }

    private JsonObject holdView(String id) {
        HoldTerms terms = openHolds().stream()
                .filter(open -> open.id().toHex().equals(id))
                .findFirst()
                .orElseThrow(() -> new RefusalException(404, "unknown-hold", id, -1));
        return JsonObject.EMPTY
                .with("payer", address(terms.payer()))
                .with("payee", address(terms.payee()))
                .with("held", legView(terms.held()))
                .with("price", terms.hasPrice() ? legView(terms.price()) : null)
                .with("deadlineMillis", terms.deadlineMillis())
                .with("salt", HexFormat.of().toHexDigits(terms.salt()))
                .with("memo", terms.memo());
    }

    private static JsonObject legView(Leg leg) {
        return JsonObject.EMPTY
                .with("asset", leg.isCoins() ? null : leg.asset().toHex())
                .with("lastDay", leg.lastDay().toText())
                .with("amount", leg.amount());
    }

    private <T extends StateEntry> Stream<T> all(Class<T> type) {
        return entries.values().stream()
                .filter(entry -> type.isInstance(entry) && !entry.isEmpty())
                .map(type::cast);
    }
}
