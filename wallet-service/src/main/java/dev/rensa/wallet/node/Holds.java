package dev.rensa.wallet.node;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.api.hold.HeldList;
import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.api.hold.HoldsPage;
import dev.rensa.protocol.api.hold.LegView;
import dev.rensa.protocol.api.route.HoldApi;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.service.node.NodeUnavailableException;
import jakarta.inject.Singleton;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Open holds as the best node sees them. A node can hide a hold or list one that has ended, but it cannot change the terms
 * of an id. Each method throws {@link NodeUnavailableException} without a node. Thread-safe.
 */
@Singleton
public final class Holds {

    private final Nodes nodes;
    private final Assets assets;

    public Holds(Nodes nodes, Assets assets) {
        this.nodes = nodes;
        this.assets = assets;
    }

    /**
     * A page of holds.
     *
     * @param next the cursor of the following page; null after the last
     * @param timeMillis the ledger time
     */
    public record Page(List<HoldTerms> holds, @Nullable String next, long height, long timeMillis) {}

    /**
     * What an account has reserved.
     *
     * @param sums by asset, with {@link AssetId#ZERO} for coins
     * @param complete false if the node has stopped counting
     */
    public record Sums(Map<AssetId, Long> sums, boolean complete) {

        public static final Sums NONE = new Sums(Map.of(), true);

        public long of(AssetId asset) {
            return sums.getOrDefault(asset, 0L);
        }
    }

    /** Whether the last check of the nodes showed rules with holds. This costs no request. */
    public boolean exist() {
        return nodes.ledger()
                .filter(ledger -> ledger.rules() >= RulesVersion.HOLDS)
                .isPresent();
    }

    public Optional<HoldTerms> find(Hash id) {
        return nodes.ask(node -> find(node, id, prefix()));
    }

    static Optional<HoldTerms> find(Node node, Hash id, String prefix) {
        return node.hold(id)
                .map(view -> view.toTerms(prefix)
                        .filter(terms -> terms.id().equals(id))
                        .orElseThrow(Holds::forgery));
    }

    public Page page(HoldQuery query, @Nullable String after, int limit) {
        AssetId asset = query.asset();
        String name = asset == null ? null : asset.isZero() ? HoldApi.COINS : asset.toHex();
        return assets.ask(node -> {
            HoldsPage page = node.holds(address(query.payer()), address(query.payee()), name, after, limit);
            List<HoldTerms> holds = page.holds().stream()
                    .map(view -> view.toTerms(prefix()).filter(query::matches).orElseThrow(Holds::forgery))
                    .toList();
            return new Page(holds, page.next(), page.height(), page.timeMillis());
        });
    }

    /** The sums of some accounts, in their order. */
    public List<Sums> sums(List<PublicKey> payers) {
        if (!exist()) {
            return Collections.nCopies(payers.size(), Sums.NONE);
        }
        return payers.stream()
                .map(payer -> new Address(prefix(), payer).toString())
                .gather(Gatherers.windowFixed(NodeParameters.MAX_ADDRESSES))
                .flatMap(some -> assets.ask(node -> sums(node.held(some), some)).stream())
                .toList();
    }

    private static List<Sums> sums(HeldList answer, List<String> asked) {
        if (!answer.accounts().stream().map(HeldList.HeldView::address).toList().equals(asked)) {
            throw new NodeUnavailableException("a node sent the holds of other accounts");
        }
        return answer.accounts().stream()
                .map(account -> new Sums(
                        account.sums().stream().collect(Collectors.toMap(Holds::assetOf, LegView::amount, Math::max)),
                        account.complete()))
                .toList();
    }

    private static AssetId assetOf(LegView sum) {
        return Optional.ofNullable(sum.asset()).map(AssetId::fromHex).orElse(AssetId.ZERO);
    }

    private static NodeUnavailableException forgery() {
        return new NodeUnavailableException("a node sent other terms than those of the hold that was asked for");
    }

    private @Nullable String address(@Nullable PublicKey account) {
        return account == null ? null : new Address(prefix(), account).toString();
    }

    private String prefix() {
        return nodes.requireNetwork().addressPrefix();
    }
}
