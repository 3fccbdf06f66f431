package dev.rensa.wallet.shop.order;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;

/** Finds the account with which this service acts as the issuer of an asset. Thread-safe. */
@Singleton
public final class IssuerAccounts {

    private final AssetOrders orders;
    private final Assets assets;

    public IssuerAccounts(AssetOrders orders, Assets assets) {
        this.orders = orders;
        this.assets = assets;
    }

    /** Throws a {@link ProblemException} if the service does not have the issuer's key. */
    public Account of(AssetId asset) {
        return orders.issuer(asset)
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.ISSUER_ELSEWHERE,
                        "only the issuer of " + assets.definition(asset).symbol()
                                + " can do this, and this wallet service does not have its key. A partner's till uses"
                                + " the issuer's wallet service:"
                                + " ask the issuer for a till's key"));
    }
}
