package dev.rensa.wallet.api.books;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.RemoteAssets;
import dev.rensa.wallet.node.Nodes;
import jakarta.inject.Singleton;

/** Finds the asset that a parameter names, or answers with a problem. */
@Singleton
final class AssetNames {

    private final Nodes nodes;

    AssetNames(Nodes nodes) {
        this.nodes = nodes;
    }

    AssetDefinition definition(String name) {
        String prefix = nodes.requireNetwork().addressPrefix();
        return nodes.ask(node -> ((RemoteAssets) node).asset(name))
                .map(view -> view.definition().toDefinition(prefix))
                .orElseThrow(() -> new ProblemException(Problem.of(
                        404, RejectionReason.UNKNOWN_ASSET.code(), "no asset has this symbol or id: see GET /assets")));
    }
}
