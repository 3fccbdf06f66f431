package dev.rensa.wallet.api.wallet;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.access.KeyExport;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.WalletInputs.PageCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TypedReference;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Holds;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.seed.NewWallets;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Wallets and their accounts. */
@Path("/wallets")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "wallets")
@Watched
public class WalletResource {

    private static final Pattern WALLET_ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private final Wallets wallets;
    private final WalletLookup lookup;
    private final AccountViews accounts;
    private final Holds holds;
    private final WalletPresenter presenter;
    private final WalletMaker maker;
    private final Nodes nodes;
    private final ReceivedStore received;
    private final AuditLog audit;
    private final Caller caller;
    private final DistinctNames names;
    private final CustomerDesk customers;

    WalletResource(
            WalletLookup lookup,
            Wallets wallets,
            AccountViews accounts,
            Holds holds,
            WalletPresenter presenter,
            Nodes nodes,
            ReceivedStore received,
            AuditLog audit,
            Caller caller,
            DistinctNames names,
            CustomerDesk customers,
            NewWallets fresh,
            KeyExport export) {
        this.customers = customers;
        this.names = names;
        this.lookup = lookup;
        this.nodes = nodes;
        this.received = received;
        this.wallets = wallets;
        this.accounts = accounts;
        this.holds = holds;
        this.presenter = presenter;
        this.maker = new WalletMaker(wallets, fresh, customers, presenter, export, caller);
        this.audit = audit;
        this.caller = caller;
    }

    @POST
    @RolesAllowed({"admin", "enroller"})
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Creates a wallet. A generated mnemonic is returned only once, and never to an enroller")
    @APIResponseSchema(value = WalletViews.WalletView.class, responseCode = "201", responseDescription = "The wallet")
    @APIResponse(
            responseCode = "200",
            description = "The wallet that has this `reference` already, without its mnemonic",
            content = @Content(schema = @Schema(implementation = WalletViews.WalletView.class)))
    @APIResponse(responseCode = "400", description = "invalid-mnemonic or malformed-request")
    @APIResponse(responseCode = "409", description = "wallet-exists, reference-taken or name-taken")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public Response createWallet(
            @QueryParam("customer")
                    @DefaultValue("false")
                    @Schema(description = "Show no words, and derive the keys from `reference`, as for an enroller")
                    boolean customer,
            @QueryParam("anyWidth")
                    @DefaultValue("false")
                    @Schema(
                            description =
                                    "Take `reference` for that of a stored or lost wallet which differs only in full-width characters. A new wallet gets the plain form, unless that looks like another reference")
                    boolean anyWidth,
            @NotNull @Valid WalletBodies.NewWallet given,
            @Context HttpServerRequest request) {
        WalletBodies.NewWallet body = anyWidth ? respelled(given) : given;
        names.checkNewWallet(request, body.label().strip(), body.reference());
        if (customer || !caller.has(Role.ADMIN)) {
            return customers.answer(body);
        }
        String actor = caller.actor();
        return maker.answer(
                body,
                (wallet, write) -> audit.apply(
                        actor,
                        "wallet-made",
                        (wallet.watchOnly() ? "watching wallet " : "wallet ") + wallet.id(),
                        () -> {
                            write.run();
                            if (body.mnemonic() != null) {
                                received.requestAccountSearch(wallet.id());
                            }
                            nodes.network()
                                    .map(Network::hash)
                                    .ifPresentOrElse(received::requestSearch, received::requestSearches);
                        }));
    }

    private WalletBodies.NewWallet respelled(WalletBodies.NewWallet body) {
        String typed = body.reference();
        if (typed == null) {
            return body;
        }
        char[] passphrase = Objects.requireNonNullElse(body.passphrase(), "").toCharArray();
        try {
            TypedReference reference = new TypedReference(typed);
            return body.withReference(names.choose(reference, customers.spellingsOf(reference, passphrase)));
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }

    @GET
    @Compressed
    @RolesAllowed({"reader", "enroller"})
    @Operation(
            summary = "Lists wallets, oldest first",
            description = "With `q`, labels that begin with it come first, then such references, then the other"
                    + " matches. `after` is fast on every page, while `offset` reads what it skips."
                    + " An enroller must give only `reference`, and finds only a wallet that is open to enrollers.")
    @APIResponseSchema(value = WalletViews.WalletPage.class, responseCode = "200", responseDescription = "The wallets")
    @APIResponse(responseCode = "423", description = "locked, with `anyWidth` in a wallet that was once restored")
    @APIResponse(responseCode = "503", description = "no-node, in the same case")
    @RecoveryNeeds(COMPLETE_HISTORY)
    public WalletViews.WalletPage listWallets(
            @QueryParam("offset")
                    @DefaultValue("0")
                    @Min(0)
                    @Max(Integer.MAX_VALUE)
                    @Schema(description = "Number of entries to skip")
                    int offset,
            @QueryParam("limit") @DefaultValue("100") @PageLimit int limit,
            @QueryParam("after") @PageCursor @Nullable String after,
            @QueryParam("reference")
                    @Schema(description = "Only the wallet with this reference", minLength = 1)
                    @Nullable
                    String given,
            @QueryParam("anyWidth")
                    @DefaultValue("false")
                    @Schema(
                            description =
                                    "If no wallet has `reference`, find the only one whose reference differs only in full-width characters")
                    boolean anyWidth,
            @QueryParam("label") @Schema(description = "Only wallets with exactly this label", minLength = 1) @Nullable
                    String label,
            @QueryParam("q")
                    @Schema(
                            description =
                                    "Only wallets whose label or reference has a word that begins with each word of this text. Case, width, accents and punctuation do not matter",
                            minLength = 1)
                    @Nullable
                    String q) {
        String reference = anyWidth && given != null ? onlySpelling(new TypedReference(given)) : given;
        if (!caller.has(Role.READER)) {
            if (reference == null || label != null || q != null || after != null || offset > 0) {
                throw new ProblemException(WalletProblem.ROLE_MISSING, "an enroller may only look up one `reference`");
            }
            return servedCustomer(reference);
        }
        if (q != null && offset > 0) {
            throw ProblemException.malformed("`q` cannot be combined with `offset`: use `after`");
        }
        WalletScope scope = caller.scope();
        if (after != null && !scope.permits(after)) {
            throw WalletLookup.unknownWallet();
        }
        List<Wallet> page = wallets.list(new WalletQuery(
                scope.sorted(), reference, label, q, after == null ? null : lookup.wallet(after), offset, limit));
        return new WalletViews.WalletPage(
                page.stream()
                        .map(wallet -> presenter.wallet(wallet, (String) null))
                        .toList(),
                page.size() < limit ? null : page.getLast().id().value());
    }

    /** A stored wallet must not stand in for one that a restore has lost. Only that question needs the ledger. */
    private String onlySpelling(TypedReference reference) {
        List<String> spellings =
                wallets.spellingsOf(reference).isEmpty() ? List.of() : customers.spellingsOf(reference, new char[0]);
        return spellings.size() == 1 ? spellings.getFirst() : reference.typed();
    }

    /** It shows what a repeated creation shows, but a mistyped reference creates nobody. */
    private WalletViews.WalletPage servedCustomer(String reference) {
        return new WalletViews.WalletPage(
                wallets.list(WalletQuery.ofReference(reference)).stream()
                        .filter(wallet -> customers.isOpenToEnrollers(wallet.id()))
                        .map(wallet -> presenter.wallet(wallet, (String) null))
                        .toList(),
                null);
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Path("{id}")
    @Operation(summary = "Returns a wallet with its balance")
    @APIResponse(responseCode = "200", description = "The wallet")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @RecoveryNeeds({})
    public WalletViews.WalletView getWallet(@PathParam("id") String id) {
        // Read first, because the search adds the accounts before it ends.
        boolean isSearching = received.unsearchedWallets().contains(new WalletId(id));
        WalletViews.WalletView view = withBalance(lookup.wallet(id));
        return isSearching ? view.asSearching() : view;
    }

    private WalletViews.WalletView withBalance(Wallet wallet) {
        try {
            List<PublicKey> keys = wallet.accounts().stream().map(Account::key).toList();
            return presenter.wallet(wallet, accounts.getAll(keys), holds.sums(keys));
        } catch (NodeUnavailableException e) {
            return presenter.walletWithoutBalance(wallet, String.valueOf(e.getMessage()));
        }
    }

    @PATCH
    @Path("{id}")
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Renames a wallet")
    @APIResponse(responseCode = "409", description = "name-taken")
    @APIResponse(responseCode = "200", description = "The wallet")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @RecoveryNeeds({})
    public WalletViews.WalletView renameWallet(
            @PathParam("id") String id,
            @NotNull @Valid WalletBodies.NewLabel body,
            @Context HttpServerRequest request) {
        Wallet wallet = lookup.wallet(id);
        names.checkLabel(request, wallet, body.label().strip());
        wallets.rename(wallet.id(), body.label().strip());
        return presenter.wallet(lookup.wallet(id), (String) null);
    }

    @DELETE
    @Path("{id}/name")
    @RolesAllowed("admin")
    @Operation(
            summary = "Erases the label and the reference of a wallet, for example of a customer who leaves",
            description =
                    "It also erases the labels of its accounts, and the contacts with its addresses. It revokes its cards. Balances and payments stay. The reference can then be given to a new wallet.")
    @APIResponseSchema(
            value = WalletViews.WalletView.class,
            responseCode = "200",
            responseDescription = "The wallet, with a label made from its id")
    @APIResponse(responseCode = "204", description = "With `force`: no wallet has this id, and none will get it")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @APIResponse(responseCode = "409", description = "not-a-customer, while a till's key sells for this wallet")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public Response eraseWalletName(
            @PathParam("id") String id,
            @QueryParam("force")
                    @DefaultValue("false")
                    @Schema(
                            description =
                                    "Also accepts the id of a wallet that a restore has lost, so that no enrolment brings it back")
                    boolean force) {
        WalletId wallet = force && WALLET_ID.matcher(id).matches()
                ? new WalletId(id)
                : lookup.wallet(id).id();
        // A restore can revive the keys of a shop whose erasure is repeated.
        if (!force && wallets.find(wallet).filter(customers::hasTill).isPresent()) {
            throw new ProblemException(
                    WalletProblem.NOT_A_CUSTOMER,
                    "this wallet is a shop, and its tills show its name. If the shop has closed, revoke their keys first");
        }
        audit.apply(caller.actor(), "wallet-name-erased", "wallet " + wallet, () -> {
            wallets.eraseName(wallet);
            customers.revokeCards(wallet);
        });
        return wallets.find(wallet)
                .map(stored -> Response.ok(presenter.wallet(stored, (String) null)))
                .orElseGet(Response::noContent)
                .build();
    }

    @POST
    @RolesAllowed("spender")
    @Path("{id}/accounts")
    @Operation(summary = "Adds the wallet's next account")
    @APIResponseSchema(
            value = WalletViews.WalletAccountView.class,
            responseCode = "201",
            responseDescription = "The account")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @APIResponse(responseCode = "409", description = "too-many-accounts, watch-only or wallet-exists")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public Response createAccount(@PathParam("id") String id) {
        Wallet wallet = lookup.wallet(id);
        if (wallet.accounts().size() >= Wallet.MAX_ACCOUNTS) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_ACCOUNTS, "a wallet has at most " + Wallet.MAX_ACCOUNTS + " accounts");
        }
        WalletLookup.requireKeys(wallet);
        return created(presenter.account(wallets.addAccount(wallet, null), false, null));
    }

    @PATCH
    @Path("{id}/accounts/{index}")
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Renames an account")
    @APIResponse(responseCode = "200", description = "The account")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-account")
    @RecoveryNeeds({})
    public WalletViews.WalletAccountView renameAccount(
            @PathParam("id") String id,
            @PathParam("index") @Min(0) @Max(Wallet.MAX_ACCOUNTS - 1) @Schema(description = "Index of an account")
                    int index,
            @NotNull @Valid WalletBodies.NewLabel body) {
        Wallet wallet = lookup.wallet(id);

        WalletLookup.account(wallet, index);
        wallets.rename(wallet.id(), index, body.label().strip());
        Wallet renamed = lookup.wallet(id);
        return presenter.account(WalletLookup.account(renamed, index), renamed.watchOnly(), null);
    }

    private static Response created(Object entity) {
        return Response.status(Response.Status.CREATED).entity(entity).build();
    }
}
