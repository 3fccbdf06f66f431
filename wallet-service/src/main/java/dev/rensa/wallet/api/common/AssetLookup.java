package dev.rensa.wallet.api.common;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.route.HoldApi;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Finds the asset that a request names, or answers with a problem. */
@Singleton
public final class AssetLookup {

    public static final String ALL = "all";

    private final Assets assets;

    private final Nodes nodes;

    public AssetLookup(Assets assets, Nodes nodes) {
        this.assets = assets;
        this.nodes = nodes;
    }

    /** Whether a name means the coin: its symbol, the word {@code coins}, or its id of 64 zeros. No asset has these. */
    public boolean isCoin(String name) {
        return name.equals(HoldApi.COINS)
                || name.equals(AssetId.ZERO.toHex())
                || name.equalsIgnoreCase(nodes.requireNetwork().coinSymbol());
    }

    /** The parameter {@code asset} of a list that shows coins without it. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description =
                    "The symbol of the coin or of an asset, an asset's id, `coins`, or `all`; only coins when left out",
            pattern = WalletInputs.ASSET_OR_ALL,
            examples = "all")
    public @interface ListedAssets {}

    public void requireAssets() {
        if (!assets.exist()) {
            throw new ProblemException(
                    WalletProblem.NO_ASSETS,
                    "this network has no assets: they need a network of validators with rules 2");
        }
    }

    /** The asset that a path or a query names. */
    public AssetDefinition definition(String name) {
        requireAssets();
        return assets.definition(name).orElseThrow(() -> unknown(404, name));
    }

    /** The same with its totals. */
    public AssetView view(String name) {
        requireAssets();
        return assets.ask(node -> node.asset(name)).orElseThrow(() -> unknown(404, name));
    }

    /** The asset that a body names. */
    public AssetDefinition named(String name) {
        return assets.definition(name).orElseThrow(() -> unknown(422, name));
    }

    /** Reads {@link ListedAssets}. */
    public AssetChoice choice(@Nullable String parameter) {
        if (parameter == null || (!parameter.equals(ALL) && isCoin(parameter))) {
            return AssetChoice.COINS;
        }
        return parameter.equals(ALL)
                ? AssetChoice.EVERYTHING
                : AssetChoice.only(definition(parameter).id());
    }

    private ProblemException unknown(int status, String name) {
        String detail = isCoin(name)
                ? name
                        + " is the coin, and this call takes only defined assets. Pay coins with POST /wallets/{id}/transfers"
                : name.matches(WalletInputs.ASSET)
                        ? "no asset is called " + name
                                + ": see GET /assets. A new asset exists once its definition is final"
                        : "an asset is named by its symbol in capitals, such as POINT, or by its id";
        return new ProblemException(Problem.of(status, RejectionReason.UNKNOWN_ASSET.code(), detail));
    }
}
