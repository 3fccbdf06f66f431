package dev.rensa.wallet.node;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Tells which accounts the ledger knows: those with coins, transactions, lots of any asset, or a hold that they may take.
 * Each method throws {@link NodeUnavailableException} without a node. Thread-safe.
 */
@Singleton
public final class UsedAccounts {

    /** Concurrent calls, enough to hide the network's latency. */
    private static final int MAX_AT_ONCE = 8;

    private final Nodes nodes;

    public UsedAccounts(Nodes nodes) {
        this.nodes = nodes;
    }

    public boolean contains(PublicKey account) {
        return !among(List.of(account)).isEmpty();
    }

    /** Those of the accounts that the ledger knows. */
    public Set<PublicKey> among(List<PublicKey> accounts) {
        String prefix = nodes.requireNetwork().addressPrefix();
        boolean hasAssets = Assets.hasAssets(nodes.ledger().orElse(null))
                && ask(node -> !node.assets(null, 1).assets().isEmpty());
        boolean hasHolds = nodes.ledger()
                        .filter(ledger -> ledger.rules() >= RulesVersion.HOLDS)
                        .isPresent()
                && ask(node -> isPayee(node, null));
        return accounts.stream()
                .gather(Gatherers.mapConcurrent(MAX_AT_ONCE, account -> {
                    String address = new Address(prefix, account).toString();
                    boolean isUsed = ask(node -> isUsed(node.account(address))
                            || (hasAssets
                                    && !node.lots(address, null, null, 1).lots().isEmpty())
                            || (hasHolds && isPayee(node, address)));
                    return Optional.of(account).filter(_ -> isUsed);
                }))
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private static boolean isUsed(AccountView view) {
        return view.balance() > 0 || view.pendingBalance() > 0 || view.pendingNextNonce() > 0;
    }

    /** Without an address, whether anybody is. */
    private static boolean isPayee(Node node, @Nullable String address) throws NodeRefusalException {
        return !node.holds(null, address, null, null, 1).holds().isEmpty();
    }

    private interface Question {
        boolean ask(Node node) throws NodeRefusalException;
    }

    private boolean ask(Question question) {
        return nodes.ask(node -> {
            try {
                return question.ask(node);
            } catch (NodeRefusalException e) {
                throw new NodeUnavailableException(
                        "node " + node.url() + " does not list assets, lots or holds: " + e.getMessage(), e);
            }
        });
    }
}
