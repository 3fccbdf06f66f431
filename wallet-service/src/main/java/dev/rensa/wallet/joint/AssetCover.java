package dev.rensa.wallet.joint;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Assets;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares proposals with the lots of their account. It asks a node at most once. Not thread-safe. */
final class AssetCover {

    private final PublicKey account;
    private final Assets assets;
    private boolean wasAsked;
    private @Nullable LotsView lots;

    AssetCover(PublicKey account, Assets assets) {
        this.account = account;
        this.assets = assets;
    }

    /** Whether a proposal takes more from a lot than the earlier ones leave. Of rivals, the oldest one counts. */
    boolean lacks(StoredProposal proposal, List<StoredProposal> earlier) {
        List<LotChange> own = changes(proposal);
        LotsView view = own.stream().anyMatch(each -> each.change() < 0) ? lots() : null;
        if (view == null || view.next() != null || view.nextNonce() > proposal.nonce()) {
            return false;
        }
        Map<LotKey, BigInteger> left = new HashMap<>();
        view.lots().stream()
                .filter(lot -> !lot.expired())
                .forEach(lot -> left.put(Assets.key(account, lot), BigInteger.valueOf(lot.amount())));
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

    private @Nullable LotsView lots() {
        if (!wasAsked) {
            wasAsked = true;
            try {
                lots = assets.lots(account, null);
            } catch (NodeUnavailableException _) {
                // Members can read and sign without a node.
            }
        }
        return lots;
    }
}
