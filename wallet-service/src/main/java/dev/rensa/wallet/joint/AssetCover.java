package dev.rensa.wallet.joint;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.route.AssetApi;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares proposals with the lots of their account. It asks a node at most once. Not thread-safe. */
final class AssetCover {

    private final PublicKey account;
    private final Nodes nodes;
    private boolean wasAsked;
    private @Nullable Stock stock;

    /** The unexpired lots before a nonce. */
    private record Stock(long nextNonce, Map<LotKey, BigInteger> lots) {}

    AssetCover(PublicKey account, Nodes nodes) {
        this.account = account;
        this.nodes = nodes;
    }

    /** Whether a proposal takes more from a lot than the earlier ones leave. Of rivals, the oldest one counts. */
    boolean lacks(StoredProposal proposal, List<StoredProposal> earlier) {
        List<LotChange> own = changes(proposal);
        Stock view = own.stream().anyMatch(each -> each.change() < 0) ? stock() : null;
        if (view == null || view.nextNonce() > proposal.nonce()) {
            return false;
        }
        Map<LotKey, BigInteger> left = new HashMap<>(view.lots());
        Set<Long> nonces = new HashSet<>();
        for (StoredProposal each : earlier) {
            if (each.nonce() >= view.nextNonce() && nonces.add(each.nonce())) {
                changes(each).forEach(change -> apply(change, left));
            }
        }
        for (LotChange change : own) {
            if (apply(change, left).signum() < 0 && change.change() < 0) {
                return true;
            }
        }
        return false;
    }

    private static BigInteger apply(LotChange change, Map<LotKey, BigInteger> left) {
        return left.merge(change.lot(), BigInteger.valueOf(change.change()), BigInteger::add);
    }

    private List<LotChange> changes(StoredProposal proposal) {
        return Drafts.operations(proposal.draft()).stream()
                .flatMap(operation -> LotChange.of(operation, account).stream())
                .filter(change -> change.holder().equals(account))
                .toList();
    }

    private @Nullable Stock stock() {
        if (!wasAsked) {
            wasAsked = true;
            stock = nodes.usable().stream().findFirst().flatMap(this::read).orElse(null);
        }
        return stock;
    }

    /** Reads one page. Whatever the node answers, members can read and sign, and the node stays in use for payments. */
    private Optional<Stock> read(Node node) {
        try {
            String address = new Address(nodes.requireNetwork().addressPrefix(), account).toString();
            LotsView page = node.lots(address, null, null, AssetApi.MAX_LOTS);
            Map<LotKey, BigInteger> lots = page.lots().stream()
                    .filter(lot -> !lot.expired())
                    .collect(
                            Collectors.toMap(lot -> Assets.key(account, lot), lot -> BigInteger.valueOf(lot.amount())));
            return page.next() == null ? Optional.of(new Stock(page.nextNonce(), lots)) : Optional.empty();
        } catch (NodeRefusalException | RuntimeException _) {
            return Optional.empty();
        }
    }
}
