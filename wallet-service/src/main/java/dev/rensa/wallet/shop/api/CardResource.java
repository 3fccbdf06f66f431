package dev.rensa.wallet.shop.api;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.load.Admitted;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.card.CardSecret;
import dev.rensa.wallet.shop.card.Cards;
import dev.rensa.wallet.shop.sale.Seller;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Reads cards. These calls use POST, because proxies write paths and queries into their logs. */
@Path("/cards")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "cards")
@Admitted
public class CardResource {

    private final Cards cards;
    private final CardPresenter presenter;
    private final SellerLookup sellers;
    private final Caller caller;

    CardResource(Cards cards, CardPresenter presenter, SellerLookup sellers, Caller caller) {
        this.cards = cards;
        this.presenter = presenter;
        this.sellers = sellers;
        this.caller = caller;
    }

    @POST
    @Watched
    @Path("balance")
    @RolesAllowed("till")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Returns what a presented card has of the till's assets")
    @APIResponse(responseCode = "200", description = "The balances")
    @APIResponse(responseCode = "400", description = "card-mistyped or malformed-request")
    @APIResponse(responseCode = "404", description = "unknown-card or unknown-asset")
    @APIResponse(responseCode = "409", description = "no-assets")
    @APIResponse(responseCode = "410", description = "card-revoked")
    @APIResponse(responseCode = "422", description = "asset-not-allowed")
    @APIResponse(responseCode = "429", description = "too-many-guesses or too-many-requests")
    @RecoveryNeeds({})
    public CardViews.CardBalances getCardBalance(@NotNull @Valid TillBodies.NewCardLook body) {
        List<AssetDefinition> assets = sellers.till()
                .filter(_ -> body.asset() == null)
                .map(till ->
                        till.assets().stream().map(Till.Allowance::definition).toList())
                .orElseGet(() -> List.of(sellers.asset(body.asset())));
        String guesser = sellers.till().map(Seller::guesser).orElseGet(caller::actor);
        PublicKey holder = cards.holder(CardCode.parse(body.card()), guesser).key();
        return new CardViews.CardBalances(
                assets.stream().map(asset -> presenter.balance(holder, asset)).toList());
    }

    @POST
    @Path("view")
    @PermitAll
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Returns the code, the balances and the last entries of the card that a customer's link names")
    @APIResponse(responseCode = "200", description = "What the card's page shows")
    @APIResponse(responseCode = "404", description = "unknown-card")
    @APIResponse(responseCode = "410", description = "card-revoked")
    @RecoveryNeeds({})
    public CardViews.CardPage viewCard(@NotNull @Valid TillBodies.NewCardVisit body) {
        CardSecret secret = new CardSecret(body.secret());
        return presenter.page(cards.linked(secret), secret.code());
    }
}
