package dev.rensa.wallet.api.wallet;

import static dev.rensa.wallet.api.common.WalletInputs.NAME_PATTERN;
import static dev.rensa.wallet.key.Wallet.MAX_LABEL_LENGTH;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletInputs.DisplayName;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.ContactStore;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The address book: names for addresses that people pay. */
@Path("/contacts")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "contacts")
public class ContactResource {

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "A display name", minLength = 1, maxLength = MAX_LABEL_LENGTH, pattern = NAME_PATTERN)
    @interface ContactName {}

    private final ContactStore contacts;
    private final Presenter presenter;
    private final AuditLog audit;
    private final Caller caller;
    private final Clock clock;
    private final DistinctNames names;

    public ContactResource(
            ContactStore contacts,
            Presenter presenter,
            AuditLog audit,
            Caller caller,
            Clock clock,
            DistinctNames names) {
        this.names = names;
        this.audit = audit;
        this.caller = caller;
        this.contacts = contacts;
        this.presenter = presenter;
        this.clock = clock;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Lists contacts, sorted by name")
    @RecoveryNeeds({})
    public WalletViews.ContactList listContacts() {
        // The address book is shared by all wallets.
        List<Contact> visible = caller.scope().isLimited() ? List.of() : contacts.list();
        return new WalletViews.ContactList(visible.stream().map(this::view).toList());
    }

    // The library of release 0.8 calls the two routes with the name in the path.
    @PUT
    @Path("{name}")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed({"spender", "approver"})
    @Operation(summary = "Creates or replaces a contact")
    @APIResponse(responseCode = "200", description = "The entry")
    @APIResponse(responseCode = "409", description = "too-many-contacts or name-taken")
    @RecoveryNeeds({})
    public WalletViews.ContactView putContact(
            @PathParam("name") @DisplayName @ContactName String name,
            @NotNull @Valid WalletBodies.NewContact body,
            @Context HttpServerRequest request) {
        requireWholeName(request);
        return putNamedContact(name, body, request);
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed({"spender", "approver"})
    @Operation(summary = "Creates or replaces a contact, whose name may have characters that proxies change in a path")
    @APIResponse(responseCode = "200", description = "The entry")
    @APIResponse(responseCode = "409", description = "too-many-contacts or name-taken")
    @RecoveryNeeds({})
    public WalletViews.ContactView putNamedContact(
            @QueryParam("name") @NotNull @DisplayName @ContactName String name,
            @NotNull @Valid WalletBodies.NewContact body,
            @Context HttpServerRequest request) {
        String label = name.strip();
        PublicKey key = RequestReader.address(body.address(), "address", presenter.prefix());
        String note = Objects.requireNonNullElse(body.note(), "");

        Optional<Contact> former = contacts.find(label);
        if (former.isEmpty()) {
            names.checkNewContact(request, label, key);
        }
        long createdAt = former.map(Contact::createdAtMillis).orElseGet(clock::millis);
        Contact contact = new Contact(label, key, note, caller.has(Role.APPROVER), createdAt);
        boolean written = audit.apply(
                caller.actor(),
                "contact-written",
                // The log outlives an erasure, so it has no names.
                presenter.address(key)
                        + former.map(entry -> ", before " + presenter.address(entry.key()))
                                .orElse(""),
                () -> contacts.put(contact));
        if (!written) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_CONTACTS,
                    "the address book has reached its limit of " + Contact.MAX_CONTACTS + " entries");
        }
        return view(contacts.find(label).orElse(contact));
    }

    @DELETE
    @Path("{name}")
    @RolesAllowed({"spender", "approver"})
    @Operation(summary = "Removes an entry of the address book")
    @APIResponse(responseCode = "204", description = "The contact was removed")
    @APIResponse(responseCode = "404", description = "unknown-contact")
    @RecoveryNeeds({})
    public Response deleteContact(@PathParam("name") @ContactName String name, @Context HttpServerRequest request) {
        requireWholeName(request);
        return deleteNamedContact(name);
    }

    @DELETE
    @RolesAllowed({"spender", "approver"})
    @Operation(summary = "Removes an entry, whose name may have characters that proxies change in a path")
    @APIResponse(responseCode = "204", description = "The contact was removed")
    @APIResponse(responseCode = "404", description = "unknown-contact")
    @RecoveryNeeds({})
    public Response deleteNamedContact(@QueryParam("name") @NotNull @ContactName String name) {
        String address =
                contacts.find(name).map(entry -> presenter.address(entry.key())).orElse("");
        if (!audit.apply(caller.actor(), "contact-removed", address, () -> contacts.remove(name))) {
            throw new ProblemException(WalletProblem.UNKNOWN_CONTACT, "no contact has this name");
        }
        return Response.noContent().build();
    }

    /** The framework drops a semicolon and the rest of its segment, and would act on another contact. */
    private static void requireWholeName(HttpServerRequest request) {
        if (request.path().contains(";")) {
            throw ProblemException.malformed("a name with a semicolon cannot stand in the path: use /contacts?name=");
        }
    }

    private WalletViews.ContactView view(Contact contact) {
        return new WalletViews.ContactView(
                contact.name(),
                presenter.address(contact.key()),
                contact.note(),
                contact.isConfirmed(),
                contact.createdAtMillis());
    }
}
