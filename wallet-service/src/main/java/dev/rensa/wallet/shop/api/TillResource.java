package dev.rensa.wallet.shop.api;

import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.TillAssetView;
import dev.rensa.wallet.shop.sale.Seller;
import dev.rensa.wallet.transfer.recovery.Loss;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Tells a till what its key is for. */
@Path("/tills/current")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "sales")
public class TillResource {

    private final SellerLookup sellers;
    private final CardPresenter cards;
    private final Presenter presenter;
    private final RecoveryPhase phase;

    TillResource(SellerLookup sellers, CardPresenter cards, Presenter presenter, RecoveryPhase phase) {
        this.sellers = sellers;
        this.cards = cards;
        this.presenter = presenter;
        this.phase = phase;
    }

    @GET
    @RolesAllowed("till")
    @Operation(summary = "Returns the shop, the assets and the daily limits of the calling till")
    @RecoveryNeeds({})
    public SaleViews.TillView getTill() {
        Seller till = sellers.till().orElseThrow(SellerLookup::needsTillKey);
        String shop = presenter.address(till.shop());
        return new SaleViews.TillView(
                till.till(),
                shop,
                cards.shopName(till.shop()).orElse(shop),
                till.assets().stream().map(TillAssetView::of).toList(),
                phase.review().last().map(Loss::untilMillis).orElse(null));
    }
}
