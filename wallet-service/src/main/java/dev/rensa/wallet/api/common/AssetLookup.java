package dev.rensa.wallet.api.common;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.route.HoldApi;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.node.Assets;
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

    public AssetLookup(Assets assets) {
        this.assets = assets;
    }

    /** The parameter {@code asset} of a list that shows coins without it. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "An asset's symbol or id, `coins`, or `all` for coins and assets; only coins when left out",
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
        if (parameter == null || parameter.equals(HoldApi.COINS)) {
            return AssetChoice.COINS;
        }
        return parameter.equals(ALL)
                ? AssetChoice.EVERYTHING
                : AssetChoice.only(definition(parameter).id());
    }

    private static ProblemException unknown(int status, String name) {
        String detail = name.matches(WalletInputs.ASSET)
                ? "no asset is called " + name + ": see GET /assets. A new asset exists once its definition is final"
                : "an asset is named by its symbol in capitals, such as POINT, or by its id";
        return new ProblemException(Problem.of(status, RejectionReason.UNKNOWN_ASSET.code(), detail));
    }
}
