package dev.rensa.wallet.shop.customer;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.order.IssuerAccounts;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.UUID;

/** Makes an enroller's customers members of the assets that its key names. Thread-safe. */
@Singleton
public final class Admissions {

    /** The beginning of the random idempotency key of an admission. */
    public static final String KEY = "admit ";

    private final Assets assets;
    private final AssetOrders orders;
    private final IssuerAccounts issuers;

    Admissions(Assets assets, AssetOrders orders, IssuerAccounts issuers) {
        this.assets = assets;
        this.orders = orders;
        this.issuers = issuers;
    }

    /** Orders the admission of a customer who is no member. A second one does no harm, so it needs no fixed key. */
    public void admit(Wallet customer, AssetId asset, String actor) {
        PublicKey account = customer.accounts().getFirst().key();
        if (!Assets.standing(assets.lots(account, asset), asset).member()) {
            AssetOperation admission = new AssetOperation.SetStanding(OperationKind.ADMIT, asset, account, "");
            orders.order(issuers.of(asset), List.of(admission), "", KEY + UUID.randomUUID(), actor);
        }
    }
}
