package dev.rensa.wallet.node;

import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.PlanningState;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Assets and lots as the best node sees them. Each method throws {@link NodeUnavailableException} without a node. Thread-safe. */
@Singleton
public final class Assets {

    /** Cached definitions. They never change, and each takes a few hundred bytes. */
    private static final int MAX_DEFINITIONS = 10_000;

    /** As much as validators permit for a block. */
    private static final long MAX_LEAD_MILLIS = 60_000;

    private final Nodes nodes;
    private final Map<AssetId, AssetDefinition> definitions = new ConcurrentHashMap<>();

    /** A symbol can name another asset after a restore of the ledger, so it is not kept as long as an id. */
    private final RecentAnswers<Optional<AssetDefinition>> named;

    public Assets(Nodes nodes) {
        this.nodes = nodes;
        this.named = new RecentAnswers<>(nodes.trackedBlocks(), Clock.systemUTC(), this::readDefinition);
    }

    /** A call that a node may refuse. */
    public interface Query<T> {
        T ask(Node node) throws NodeRefusalException;
    }

    /**
     * Asks the best node.
     *
     * @throws ProblemException with the node's problem if it refuses
     */
    public <T> T ask(Query<T> query) {
        return nodes.ask(node -> {
            try {
                return query.ask(node);
            } catch (NodeRefusalException e) {
                throw new ProblemException(e.problem());
            }
        });
    }

    /** The answer of {@link #ask}, then those of the further nodes. These are asked only when the stream needs them. */
    public <T> Stream<T> askInTurn(Query<T> query) {
        Stream<T> further = nodes.usable().stream().skip(1).flatMap(node -> {
            try {
                return Stream.of(query.ask(node));
            } catch (NodeRefusalException | NodeUnavailableException e) {
                return Stream.empty();
            }
        });
        return Stream.concat(Stream.of(ask(query)), further);
    }

    /** Whether the network has assets. A switch of the rules counts at once. */
    public boolean exist() {
        return rules(RulesVersion.ASSETS) >= RulesVersion.ASSETS;
    }

    /** The network's rules. A node is asked again if they are older than the wanted ones, so that a switch counts at once. */
    public int rules(int wanted) {
        int known = rulesOf(nodes.ledger().orElse(null));
        return known >= wanted ? known : rulesOf(nodes.ask(Node::status).ledger());
    }

    private static int rulesOf(StatusView.@Nullable LedgerView ledger) {
        return ledger == null ? RulesVersion.COIN : ledger.rules();
    }

    static boolean hasAssets(StatusView.@Nullable LedgerView ledger) {
        return rulesOf(ledger) >= RulesVersion.ASSETS;
    }

    /** The definition of the asset with a symbol or an id. A new asset is found at once. */
    public Optional<AssetDefinition> definition(String name) {
        return named.get(name).or(() -> readDefinition(name));
    }

    private Optional<AssetDefinition> readDefinition(String name) {
        Optional<AssetDefinition> found =
                nodes.ask(node -> node.asset(name).map(view -> verified(view, name, prefix())));
        found.ifPresent(definition -> remember(definition.id(), definition));
        return found;
    }

    private void remember(AssetId id, AssetDefinition definition) {
        if (definitions.size() >= MAX_DEFINITIONS) {
            definitions.clear();
        }
        definitions.putIfAbsent(id, definition);
    }

    /** The definition of an asset that a block names. */
    public AssetDefinition definition(AssetId id) {
        return find(id).orElseThrow(
                        () -> new NodeUnavailableException("the best node does not know the asset " + id + " yet"));
    }

    /** The definition of an asset that may not exist. */
    public Optional<AssetDefinition> find(AssetId id) {
        return Optional.ofNullable(definitions.get(id)).or(() -> readDefinition(id.toHex()));
    }

    /** The present issuer of an asset that may not exist. */
    public Optional<PublicKey> issuer(AssetId id) {
        return nodes.ask(node -> node.asset(id.toHex()))
                .map(view -> Address.parse(view.issuer(), prefix()).key());
    }

    /** The id is the hash of the definition, so a node cannot change the decimals of an asset. */
    static AssetDefinition verified(AssetView view, String name, String prefix) {
        try {
            AssetDefinition definition = view.definition().toDefinition(prefix);
            String id = definition.id().toHex();
            if (id.equals(view.id())
                    && (id.equalsIgnoreCase(name) || definition.symbol().equals(name))) {
                return definition;
            }
        } catch (MalformedException | InvalidAddressException e) {
            throw new NodeUnavailableException("a node sent an invalid definition of " + name, e);
        }
        throw new NodeUnavailableException("a node sent the definition of another asset than " + name);
    }

    /** The lots and standings of an account. {@code next} is present if it has more than the wallet reads. */
    public LotsView lots(PublicKey account, @Nullable AssetId asset) {
        Network network = nodes.requireNetwork();
        return nodes.ask(node -> new PlanningStateReader(node, network).lots(account, asset));
    }

    /**
     * Reads what the operations of a sender depend on.
     *
     * @param withRecipients whether to read the standings of their recipients, which takes one call for each
     */
    public PlanningState planningState(PublicKey sender, List<AssetOperation> requested, boolean withRecipients) {
        Network network = nodes.requireNetwork();
        PlanningState state = nodes.ask(node -> {
            PlanningState read = new PlanningStateReader(node, network)
                .readForHolder(sender, requested, withRecipients, definitions)
                .orElseGet(() -> new PlanningStateReader(node, network).read(sender, requested, withRecipients));
            if (requested.stream().anyMatch(HoldOperation.Place.class::isInstance)) {
                requirePlausibleTime(node, read.timeMillis());
            }
            return read;
        });
        state.assets().values().forEach(asset -> remember(asset.id(), asset.definition()));
        return state;
    }

    /** The duration of a hold counts from the ledger time. A stranger's node could otherwise lock money for a month. */
    private void requirePlausibleTime(Node node, long ledgerMillis) {
        long known = Math.max(System.currentTimeMillis(), nodes.trackedBlocks().latestMillis().orElse(0L));
        if (!nodes.trusts(node) && ledgerMillis > known + MAX_LEAD_MILLIS) {
            throw new NodeUnavailableException("the clock of the node at " + node.url() + " is ahead of the wallet's");
        }
    }

    private String prefix() {
        return nodes.requireNetwork().addressPrefix();
    }

    /** The same for one asset, from a node that has the block at a height. */
    public LotsView lots(PublicKey account, AssetId asset, long leastHeight) {
        LotsView view = lots(account, asset);
        if (view.height() < leastHeight) {
            throw new NodeUnavailableException("the best node does not have block " + leastHeight + " yet");
        }
        return view;
    }

    /** The day of an asset that exists, by the ledger time. */
    public Day today(AssetId asset) {
        return Day.of(LocalDate.parse(requireView(asset).today()));
    }

    /** The ledger time, read together with an asset. */
    public long nowMillis(AssetId asset) {
        return requireView(asset).timeMillis();
    }

    private AssetView requireView(AssetId asset) {
        return nodes.ask(node -> node.asset(asset.toHex()))
                .orElseThrow(() -> new ProblemException(
                        RejectionReason.UNKNOWN_ASSET, "the network of the nodes has no asset " + asset));
    }

    /** The amounts of one asset by their last days. */
    public static NavigableMap<Day, Long> unexpired(LotsView view, AssetId asset) {
        NavigableMap<Day, Long> lots = new TreeMap<>();
        view.lots().stream()
                .filter(lot -> !lot.expired() && lot.asset().equals(asset.toHex()))
                .forEach(lot -> lots.put(lastDay(lot), lot.amount()));
        return lots;
    }

    public static LotsView.StandingView standing(LotsView view, AssetId asset) {
        return view.standings().stream()
                .filter(each -> each.asset().equals(asset.toHex()))
                .findFirst()
                .orElse(new LotsView.StandingView(asset.toHex(), false, false));
    }

    public static LotKey key(PublicKey holder, LotsView.LotView lot) {
        return new LotKey(holder, AssetId.fromHex(lot.asset()), lastDay(lot));
    }

    private static Day lastDay(LotsView.LotView lot) {
        String lastDay = lot.lastDay();
        return lastDay == null ? Day.NEVER : Day.of(LocalDate.parse(lastDay));
    }
}
