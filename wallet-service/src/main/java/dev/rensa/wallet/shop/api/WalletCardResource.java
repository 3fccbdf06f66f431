package dev.rensa.wallet.shop.api;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.PublicUrl;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.card.CardStore;
import dev.rensa.wallet.shop.card.Cards;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Creates, lists and revokes the cards of a wallet. */
@Path("/wallets/{id}/cards")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "cards")
@Watched
public class WalletCardResource {

    private final Cards cards;
    private final CardStore store;
    private final WalletLookup lookup;
    private final Caller caller;
    private final PublicUrl publicUrl;

    WalletCardResource(Cards cards, CardStore store, WalletLookup lookup, Caller caller, PublicUrl publicUrl) {
        this.cards = cards;
        this.store = store;
        this.lookup = lookup;
        this.caller = caller;
        this.publicUrl = publicUrl;
    }

    @POST
    @RolesAllowed("enroller")
    @Operation(summary = "Creates a card, and returns its code and its link once")
    @APIResponseSchema(value = CardViews.IssuedCard.class, responseCode = "201", responseDescription = "The card")
    @APIResponse(responseCode = "409", description = "watch-only")
    @RecoveryNeeds({})
    public Response createCard(@PathParam("id") String id) {
        return created(cards.create(payer(id), caller.actor()));
    }

    @POST
    @Path("lost")
    @RolesAllowed("enroller")
    @Operation(summary = "Revokes all cards of a wallet at once, and creates a new one that has the same points")
    @APIResponseSchema(value = CardViews.IssuedCard.class, responseCode = "201", responseDescription = "The new card")
    @APIResponse(responseCode = "409", description = "watch-only")
    @RecoveryNeeds({})
    public Response replaceLostCard(@PathParam("id") String id) {
        return created(cards.replaceAll(payer(id), caller.actor()));
    }

    @GET
    @RolesAllowed({"reader", "enroller"})
    @Operation(summary = "Lists up to 100 cards of a wallet without their codes, the valid ones first")
    @RecoveryNeeds({})
    public CardViews.CardList listCards(@PathParam("id") String id) {
        return new CardViews.CardList(cards.list(wallet(id, Role.READER).id()).stream()
                .map(CardViews.CardView::of)
                .toList());
    }

    @DELETE
    @Path("{cardId}")
    @RolesAllowed("enroller")
    @Operation(summary = "Permanently revokes a card and its link")
    @APIResponse(responseCode = "204", description = "The card was revoked")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-card")
    @RecoveryNeeds({})
    public Response revokeCard(@PathParam("id") String id, @PathParam("cardId") String cardId) {
        cards.revoke(wallet(id, Role.ADMIN).id(), cardId, caller.actor());
        return Response.noContent().build();
    }

    private WalletId payer(String id) {
        Wallet wallet = wallet(id, Role.ADMIN);
        WalletLookup.requireKeys(wallet);
        return wallet.id();
    }

    /** A card spends its wallet's assets, so an enroller must not get one for a shop or an issuer. */
    private Wallet wallet(String id, Role reachesAll) {
        if (!caller.has(reachesAll) && !store.isOpenToEnrollers(new WalletId(id))) {
            throw new ProblemException(WalletProblem.UNKNOWN_WALLET, "no wallet that is open to enrollers has this id");
        }
        return lookup.wallet(id);
    }

    private Response created(Cards.Issued issued) {
        return Response.status(Response.Status.CREATED)
                .entity(CardViews.IssuedCard.of(issued, publicUrl))
                .build();
    }
}
