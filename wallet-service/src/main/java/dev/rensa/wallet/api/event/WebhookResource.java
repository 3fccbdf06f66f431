package dev.rensa.wallet.api.event;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import dev.rensa.wallet.webhook.Delivery;
import dev.rensa.wallet.webhook.Dispatcher;
import dev.rensa.wallet.webhook.Webhook;
import dev.rensa.wallet.webhook.WebhookHost;
import dev.rensa.wallet.webhook.Webhooks;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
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
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Creates, tests, corrects and removes webhooks. */
@Path("/webhooks")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@RolesAllowed("admin")
@Tag(name = "events")
public class WebhookResource {

    /** The largest number with 18 digits. */
    private static final long MAX_SEQUENCE = 999_999_999_999_999_999L;

    private final Webhooks webhooks;
    private final Dispatcher dispatcher;
    private final WebhookPayloads bodies;
    private final Wallets wallets;
    private final AuditLog audit;
    private final Caller caller;
    private final Clock clock;

    public WebhookResource(
            Webhooks webhooks,
            Dispatcher dispatcher,
            WebhookPayloads bodies,
            Wallets wallets,
            AuditLog audit,
            Caller caller,
            Clock clock) {
        this.webhooks = webhooks;
        this.dispatcher = dispatcher;
        this.bodies = bodies;
        this.wallets = wallets;
        this.audit = audit;
        this.caller = caller;
        this.clock = clock;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Creates a webhook for future events and returns its secret once",
            description = "Each request is signed as Standard Webhooks says: `webhook-id`, `webhook-timestamp` and"
                    + " `webhook-signature`. docs/build/events.md explains how to verify it.")
    @APIResponseSchema(
            value = WebhookViews.WebhookView.class,
            responseCode = "201",
            responseDescription = "The webhook with its secret")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @APIResponse(responseCode = "409", description = "too-many-webhooks")
    @APIResponse(responseCode = "422", description = "host-not-allowed")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public Response createWebhook(@NotNull @Valid WebhookBodies.NewWebhook body) {
        String label = body.label().strip();
        URI url = url(body.url());
        // An empty name would select every type. A constraint would narrow the released schema by a pattern.
        if (body.types() != null && body.types().stream().anyMatch(type -> type == null || type.isBlank())) {
            throw ProblemException.malformed("the field `types` must not contain an empty name");
        }
        Set<NoticeType> types = EventTypes.parse(body.types() == null ? null : String.join(",", body.types()));
        WalletId wallet = body.walletId() == null ? null : wallet(body.walletId());
        String actor = caller.actor();
        Webhooks.Created created = webhooks.create(label, url, types, wallet, actor)
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.TOO_MANY_WEBHOOKS,
                        "the limit of " + Webhook.MAX_WEBHOOKS + " webhooks is reached: remove one first"));
        audit.add(
                actor,
                "webhook-created",
                "webhook " + created.webhook().id() + " to "
                        + WebhookHost.nameIn(created.webhook().url()));
        return Response.status(Response.Status.CREATED)
                .entity(view(created.webhook(), created.secret().text()))
                .build();
    }

    @GET
    @Operation(summary = "Lists webhooks with the result of their last attempt, oldest first")
    @RecoveryNeeds({})
    public WebhookViews.WebhookList listWebhooks() {
        return new WebhookViews.WebhookList(
                webhooks.list().stream().map(webhook -> view(webhook, null)).toList());
    }

    @GET
    @Path("{webhookId}/deliveries")
    @Operation(summary = "Lists the waiting deliveries of a webhook, or with `state` dead the failed ones")
    @APIResponse(responseCode = "200", description = "A page, lowest sequence first")
    @APIResponse(responseCode = "404", description = "unknown-webhook")
    @RecoveryNeeds({})
    public WebhookViews.DeliveryPage listDeliveries(
            @PathParam("webhookId") String webhookId,
            @QueryParam("state")
                    @DefaultValue(Delivery.WAITING)
                    @Pattern(regexp = Delivery.DEAD + "|" + Delivery.WAITING)
                    @Schema(description = "Filter by state; the default is `waiting`")
                    String state,
            @QueryParam("after")
                    @DefaultValue("0")
                    @Min(0)
                    @Max(MAX_SEQUENCE)
                    @Schema(description = "`next` of the previous page")
                    long after,
            @QueryParam("limit") @DefaultValue("100") @PageLimit int limit) {

        List<Delivery> page = webhooks.deliveries(find(webhookId), state, after, limit);
        return new WebhookViews.DeliveryPage(
                page.stream().map(WebhookViews.DeliveryView::of).toList(),
                page.size() < limit ? null : page.getLast().sequence());
    }

    @POST
    @Path("{webhookId}/test")
    @Operation(summary = "Sends a `webhook.test` message and returns the result")
    @APIResponse(responseCode = "200", description = "The result of the delivery")
    @APIResponse(responseCode = "404", description = "unknown-webhook")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public WebhookViews.TestView testWebhook(@PathParam("webhookId") String webhookId) {
        String result = dispatcher.test(find(webhookId), bodies.test(clock.millis()));
        return new WebhookViews.TestView(result.equals(Webhook.Attempt.TAKEN), result);
    }

    @POST
    @Path("{webhookId}/retry")
    @Operation(summary = "Retries all failed deliveries, starting with the first interval")
    @APIResponse(responseCode = "200", description = "The number of deliveries to retry")
    @APIResponse(responseCode = "404", description = "unknown-webhook")
    @RecoveryNeeds({})
    public WebhookViews.RevivedView retryDeliveries(@PathParam("webhookId") String webhookId) {
        int revived = webhooks.revive(find(webhookId));
        audit.add(caller.actor(), "webhook-retried", "webhook " + webhookId + ", " + revived + " deliveries");
        return new WebhookViews.RevivedView(revived);
    }

    @PATCH
    @Path("{webhookId}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Changes the URL of a webhook, and tries its waiting deliveries there at once")
    @APIResponse(responseCode = "200", description = "The webhook")
    @APIResponse(responseCode = "404", description = "unknown-webhook")
    @APIResponse(responseCode = "422", description = "host-not-allowed")
    @RecoveryNeeds({})
    public WebhookViews.WebhookView changeWebhookUrl(
            @PathParam("webhookId") String webhookId, @NotNull @Valid WebhookBodies.NewWebhookUrl body) {
        Webhook webhook = find(webhookId);
        URI url = url(body.url());
        audit.apply(
                caller.actor(),
                "webhook-changed",
                "webhook " + webhookId + " to " + WebhookHost.nameIn(url),
                () -> webhooks.changeUrl(webhook, url));
        return view(find(webhookId), null);
    }

    @POST
    @Path("{webhookId}/secret")
    @Operation(summary = "Replaces the secret of a webhook, also for its waiting deliveries, and returns it once")
    @APIResponse(responseCode = "200", description = "The webhook with its new secret")
    @APIResponse(responseCode = "404", description = "unknown-webhook")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public WebhookViews.WebhookView replaceWebhookSecret(@PathParam("webhookId") String webhookId) {
        Webhook webhook = find(webhookId);
        String secret = webhooks.replaceSecret(webhook).text();
        audit.add(caller.actor(), "webhook-secret-replaced", "webhook " + webhookId);
        return view(webhook, secret);
    }

    @DELETE
    @Path("{webhookId}")
    @Operation(summary = "Removes a webhook and its waiting deliveries")
    @APIResponse(responseCode = "204", description = "The webhook was removed")
    @APIResponse(responseCode = "404", description = "unknown-webhook")
    @RecoveryNeeds({})
    public Response deleteWebhook(@PathParam("webhookId") String webhookId) {
        if (!webhooks.remove(webhookId)) {
            throw unknown();
        }
        audit.add(caller.actor(), "webhook-removed", "webhook " + webhookId);
        return Response.noContent().build();
    }

    private Webhook find(String id) {
        return webhooks.find(id).orElseThrow(WebhookResource::unknown);
    }

    private static ProblemException unknown() {
        return new ProblemException(
                WalletProblem.UNKNOWN_WEBHOOK, "there is no webhook with this id: GET /webhooks lists them");
    }

    private WalletId wallet(String id) {
        return wallets.find(new WalletId(id))
                .orElseThrow(WalletLookup::unknownWallet)
                .id();
    }

    private URI url(@Nullable String text) {
        try {
            URI url = new URI(text == null ? "" : text);
            boolean isWeb = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            if ("https".equals(url.getScheme()) && WebhookHost.nameIn(url).contains("_")) {
                throw ProblemException.malformed("the host of `url` has an underscore, which a certificate cannot name:"
                        + " give the receiver a name with hyphens, or use http");
            }
            if (!isWeb
                    || WebhookHost.of(url).isEmpty()
                    || url.getUserInfo() != null
                    || url.toString().length() > Webhook.MAX_URL_LENGTH
                    || !StandardCharsets.US_ASCII.newEncoder().canEncode(url.toString())) {
                throw malformedUrl();
            }
            if (!webhooks.allows(url)) {
                throw new ProblemException(
                        WalletProblem.HOST_NOT_ALLOWED,
                        "the host " + WebhookHost.nameIn(url)
                                + " is not allowed: the operator must add it to rensa.wallet.webhooks.allowed-hosts");
            }
            return url;
        } catch (URISyntaxException e) {
            throw malformedUrl();
        }
    }

    private static ProblemException malformedUrl() {
        return ProblemException.malformed("the field `url` must be an http or https URL of at most "
                + Webhook.MAX_URL_LENGTH + " ASCII characters, without a user, such as https://shop.example/rensa");
    }

    private WebhookViews.WebhookView view(Webhook webhook, @Nullable String secret) {
        return new WebhookViews.WebhookView(
                webhook.id(),
                webhook.label(),
                webhook.url().toString(),
                webhook.types().stream().sorted().map(NoticeType::code).toList(),
                webhook.wallet() == null ? null : webhook.wallet().value(),
                secret,
                webhooks.waiting(webhook),
                webhook.last() == null ? null : WebhookViews.AttemptView.of(webhook.last()),
                webhook.createdAtMillis(),
                webhook.createdBy());
    }
}
