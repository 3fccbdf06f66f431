package dev.rensa.wallet.node;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.AssetDaysView;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.api.asset.TotalsView;
import dev.rensa.protocol.api.route.AssetApi;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.Guardian;
import dev.rensa.protocol.state.GuardianKey;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.ReversalKey;
import dev.rensa.protocol.state.ReversalSum;
import dev.rensa.protocol.state.Standing;
import dev.rensa.protocol.state.StandingKey;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.PlanningState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one {@link PlanningState} from one node. */
final class PlanningStateReader {

    /** An asset has at most 7,307 lots in an account that have not expired. */
    private static final int MAX_PAGES = 20;

    /** Concurrent calls, enough to hide network latency. */
    private static final int MAX_AT_ONCE = 16;

    private final Node node;
    private final Network network;
    private final Map<AssetId, AssetState> assets = new HashMap<>();
    private final Map<StateKey, StateEntry> details = new HashMap<>();
    private final NavigableMap<LotKey, Long> lots = new TreeMap<>();
    private final Map<StandingKey, Standing> standings = new HashMap<>();
    private final Map<PlanningState.AssetDay, AssetTotals> totals = new HashMap<>();
    private final List<LotKey> expired = new ArrayList<>();

    PlanningStateReader(Node node, Network network) {
        this.node = node;
        this.network = network;
    }

    /**
     * The sender's nonce is read last. If a block arrives meanwhile, the state then permits too much, which the
     * ledger refuses. In the other order it would count a debit twice, and refuse a valid request.
     */
    PlanningState read(PublicKey sender, List<AssetOperation> requested, boolean withRecipients) {
        requested.stream()
                .flatMap(each -> each instanceof Define it
                        ? Stream.of(it.definition().symbol())
                        : each.assets().stream().map(AssetId::toHex))
                .distinct()
                .forEach(this::readAsset);
        return readAccounts(sender, requested, withRecipients);
    }

    /**
     * The same for sends and redemptions, without reading their assets. Their rules use neither the issuer nor the
     * totals, and a lot shows that its asset exists.
     *
     * @return empty if the sender has no lot of one of the assets, which this node may then lack
     */
    Optional<PlanningState> readForHolder(
            PublicKey sender,
            List<AssetOperation> requested,
            boolean withRecipients,
            Map<AssetId, AssetDefinition> definitions) {
        for (AssetOperation operation : requested) {
            AssetId id = operation.asset();
            AssetDefinition definition =
                    operation instanceof Send || operation instanceof Redeem ? definitions.get(id) : null;
            if (definition == null) {
                return Optional.empty();
            }
            assets.put(id, new AssetState(id, definition, definition.creator(), 0, 0));
        }
        try {
            PlanningState state = readAccounts(sender, requested, withRecipients);
            Set<AssetId> held = lots.keySet().stream()
                    .filter(lot -> lot.holder().equals(sender))
                    .map(LotKey::asset)
                    .collect(Collectors.toSet());
            return held.containsAll(assets.keySet()) ? Optional.of(state) : Optional.empty();
        } catch (NodeUnavailableException e) {
            if (e.getCause() instanceof NodeRefusalException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private PlanningState readAccounts(PublicKey sender, List<AssetOperation> requested, boolean withRecipients) {
        readOthers(sender, requested, withRecipients);

        LotsView own = page(sender, null, null);
        for (AssetId asset : assets.keySet()) {
            // The lots of other assets can fill the first page.
            LotsView view = own.next() == null ? own : lots(sender, asset);
            add(new StandingKey(sender, asset), view);
            addExpired(new StandingKey(sender, asset), view);
        }
        long nextNonce = own.next() == null
                ? own.nextNonce()
                : node.account(address(sender)).nextNonce();
        for (AssetOperation operation : requested) {
            if (operation instanceof Certify certify) {
                readTotals(certify, own.timeMillis());
            }
        }
        return new PlanningState(
                sender,
                nextNonce,
                own.timeMillis(),
                own.known(),
                network.coinSymbol(),
                network.maxTransactionBytes(),
                assets,
                details,
                lots,
                standings,
                totals,
                expired);
    }

    private void readAsset(String name) {
        node.asset(name).ifPresent(view -> {
            AssetDefinition definition = Assets.verified(view, name, network.addressPrefix());
            PublicKey issuer =
                    Address.parse(view.issuer(), network.addressPrefix()).key();
            TotalsView sums = view.totals();
            AssetId id = definition.id();
            assets.put(id, new AssetState(id, definition, issuer, sums.issued(), sums.redeemed()));
            details.put(ReversalKey.total(id), new ReversalSum(ReversalKey.total(id), 0, sums.expired()));
            String guardian = view.guardian();
            if (guardian != null) {
                GuardianKey key = new GuardianKey(id);
                details.put(
                        key,
                        new Guardian(
                                key,
                                Address.parse(guardian, network.addressPrefix()).key()));
            }
        });
    }

    private void readOthers(PublicKey sender, List<AssetOperation> requested, boolean withRecipients) {
        // A customer who only earns sends no transaction that could clear expired lots.
        boolean clears = requested.size() == 1 && requested.getFirst() instanceof Issue;
        Set<StandingKey> others = new HashSet<>();
        for (AssetOperation operation : requested) {
            if (operation instanceof HoldOperation hold) {
                others.addAll(readHold(hold));
                continue;
            }
            AssetState asset = assets.get(operation.asset());
            Optional<StandingKey> recipient = OperationView.recipientOf(operation)
                    .filter(_ -> withRecipients && operation instanceof Movement)
                    .map(account -> new StandingKey(account, operation.asset()));
            if (asset == null) {
                // The request defines the asset, so it has no members yet.
                recipient.ifPresent(key -> standings.put(key, key.absent()));
                continue;
            }
            if (operation instanceof Movement) {
                OperationView.holderOf(operation).ifPresent(holder -> others.add(new StandingKey(holder, asset.id())));
            }
            if (clears
                    || asset.definition().is(AssetFlag.CONTROLLABLE)
                    || asset.definition().is(AssetFlag.MEMBERS_ONLY)) {
                recipient.ifPresent(others::add);
            }
        }
        others.stream()
                .filter(key -> !key.account().equals(sender))
                .gather(Gatherers.mapConcurrent(MAX_AT_ONCE, key -> Map.entry(key, lots(key.account(), key.asset()))))
                .forEach(answer -> {
                    add(answer.getKey(), answer.getValue());
                    // The account of zero bytes gets the expired points of refunds, and can never send.
                    if (clears || answer.getKey().account().equals(PublicKey.ZERO)) {
                        addExpired(answer.getKey(), answer.getValue());
                    }
                });
    }

    /** Reads whether a hold is still open, and returns the standings that its rules need. */
    private List<StandingKey> readHold(HoldOperation operation) {
        HoldTerms terms = operation.terms();
        if (!(operation instanceof HoldOperation.Place)) {
            Holds.find(node, terms.id(), network.addressPrefix())
                    .map(OpenHold::of)
                    .ifPresent(hold -> details.put(hold.stateKey(), hold));
        }
        return terms.assets().stream()
                .flatMap(id -> Stream.ofNullable(assets.get(id)))
                .filter(asset -> asset.definition().is(AssetFlag.CONTROLLABLE)
                        || asset.definition().is(AssetFlag.MEMBERS_ONLY))
                .flatMap(asset -> Stream.of(terms.payer(), terms.payee()).map(key -> new StandingKey(key, asset.id())))
                .toList();
    }

    private void addExpired(StandingKey key, LotsView view) {
        view.lots().stream()
                .filter(lot -> lot.expired() && lot.asset().equals(key.asset().toHex()))
                .forEach(lot -> expired.add(Assets.key(key.account(), lot)));
    }

    private void add(StandingKey key, LotsView view) {
        String asset = key.asset().toHex();
        view.lots().stream()
                .filter(lot -> lot.asset().equals(asset))
                .forEach(lot -> lots.put(Assets.key(key.account(), lot), lot.amount()));
        standings.put(
                key,
                view.standings().stream()
                        .filter(standing -> standing.asset().equals(asset))
                        .findFirst()
                        .map(standing -> new Standing(key, standing.member(), standing.frozen()))
                        .orElse(key.absent()));
    }

    private void readTotals(Certify certify, long timeMillis) {
        AssetState asset = assets.get(certify.asset());
        if (asset != null && certify.day().isBefore(asset.definition().dayAt(timeMillis))) {
            String next = new Day(certify.day().number() + 1).toString();
            AssetDaysView days = require(_ -> node.assetDays(asset.id().toHex(), next, next));
            totals.put(
                    new PlanningState.AssetDay(asset.id(), certify.day()),
                    days.opening().toTotals());
        }
    }

    /** Joins the pages of an account. */
    LotsView lots(PublicKey account, @Nullable AssetId asset) {
        LotsView page = page(account, asset, null);
        List<LotsView.LotView> all = new ArrayList<>(page.lots());
        List<LotsView.StandingView> decided = new ArrayList<>(page.standings());
        for (int pages = 1; pages < MAX_PAGES && page.next() != null; pages++) {
            page = page(account, asset, page.next());
            all.addAll(page.lots());
            decided.addAll(page.standings());
        }
        return new LotsView(
                page.address(),
                page.known(),
                page.nextNonce(),
                all,
                decided,
                page.next(),
                page.height(),
                page.timeMillis());
    }

    private LotsView page(PublicKey account, @Nullable AssetId asset, @Nullable String after) {
        return require(
                _ -> node.lots(address(account), asset == null ? null : asset.toHex(), after, AssetApi.MAX_LOTS));
    }

    /** The node has named the asset itself, so a refusal is its own failure. */
    private <T> T require(Assets.Query<T> query) {
        try {
            return query.ask(node);
        } catch (NodeRefusalException e) {
            throw new NodeUnavailableException("the node at " + node.url() + " refuses a query: " + e.getMessage(), e);
        }
    }

    private String address(PublicKey account) {
        return new Address(network.addressPrefix(), account).toString();
    }
}
