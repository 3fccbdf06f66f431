package dev.rensa.wallet.api.admin;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.PublicUrl;
import dev.rensa.wallet.backup.Inventory;
import dev.rensa.wallet.key.WalletNumberStore;
import dev.rensa.wallet.key.WalletNumbers;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.Loss;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows what to check after a restore or a rollback, and takes the confirmation. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@RolesAllowed("admin")
@Tag(name = "backup")
public class ReviewResource {

    private static final int MAX_GAP = 1_000_000;

    private final RestoreReview review;
    private final Inventory inventory;
    private final WalletNumberStore numbers;
    private final KeyRing ring;
    private final AuditLog audit;
    private final Caller caller;
    private final PublicUrl publicUrl;
    private final Clock clock;

    ReviewResource(
            RestoreReview review,
            Inventory inventory,
            WalletNumberStore numbers,
            KeyRing ring,
            AuditLog audit,
            Caller caller,
            PublicUrl publicUrl,
            Clock clock) {
        this.clock = clock;
        this.review = review;
        this.inventory = inventory;
        this.numbers = numbers;
        this.ring = ring;
        this.audit = audit;
        this.caller = caller;
        this.publicUrl = publicUrl;
    }

    @GET
    @Path("restore/review")
    @Operation(summary = "Returns the time that the last restore or rollback has lost, and what is valid now")
    @RecoveryNeeds({})
    public AdminViews.ReviewView getReview() {
        review.refresh();
        Optional<Loss> loss = review.last();
        Inventory.Counts counts = inventory.count();
        return new AdminViews.ReviewView(
                loss.filter(Loss::isOpen).isPresent(),
                loss.map(it -> it.cause().code()).orElse(null),
                loss.map(Loss::fromMillis).orElse(null),
                loss.map(Loss::untilMillis).orElse(null),
                loss.map(Loss::confirmedAtMillis).orElse(null),
                ring.list().stream()
                        .filter(ApiKey::active)
                        .map(key -> AdminViews.KeyView.of(key, null, publicUrl))
                        .toList(),
                counts.cards(),
                counts.policies(),
                counts.webhooks(),
                counts.erasedWallets(),
                counts.waitingTransfers(),
                numbers.load().isSearching());
    }

    @POST
    @Path("restore/confirm")
    @Operation(
            summary = "Confirms that the lost changes of keys, cards, policies and erasures were repeated",
            description = "The wallet then admits all valid keys and cards again, and signs the waiting transfers.")
    @APIResponse(responseCode = "200", description = "The review, also if it was confirmed before")
    @APIResponse(responseCode = "409", description = "changed-meanwhile")
    @RecoveryNeeds({})
    public AdminViews.ReviewView confirmReview(
            @QueryParam("lostUntilMillis")
                    @Schema(description = "That of the review that was checked, so that a later loss stays unconfirmed")
                    @Nullable
                    Long lostUntilMillis) {
        review.refresh();
        Optional<Loss> open = review.last().filter(Loss::isOpen);
        if (open.isPresent()) {
            Loss loss = open.get();
            if (lostUntilMillis != null && lostUntilMillis != loss.untilMillis()) {
                throw new ProblemException(
                        WalletProblem.CHANGED_MEANWHILE, "the wallet has lost data again: check its new review");
            }
            String time = Instant.ofEpochMilli(loss.fromMillis()) + " to " + Instant.ofEpochMilli(loss.untilMillis());
            audit.apply(caller.actor(), "restore-confirmed", "the changes from " + time, () -> review.confirm(loss));
        }
        return getReview();
    }

    @POST
    @Path("restore/search")
    @Operation(
            summary = "Searches the ledger again for lost wallets without a reference, and for further accounts",
            description =
                    "The wallet does this by itself after a loss. Repeat it for a wallet that was first paid later.")
    @APIResponse(responseCode = "200", description = "The review. Its `searching` is true until the wallets are found")
    @RecoveryNeeds({})
    public AdminViews.ReviewView searchWallets(
            @QueryParam("days")
                    @NotNull
                    @Min(1)
                    @Max(3660)
                    @Schema(description = "The wallets were created within this many days")
                    Integer days,
            @QueryParam("gap")
                    @DefaultValue("" + WalletNumbers.GAP)
                    @Min(WalletNumbers.GAP)
                    @Max(MAX_GAP)
                    @Schema(
                            description =
                                    "The search ends after this many wallets in a row that the ledger does not know")
                    int gap) {
        long since = clock.millis() - Duration.ofDays(days).toMillis();
        audit.apply(caller.actor(), "wallet-search-started", days + " days", () -> {
            numbers.change(present -> present.searchAgain(since, gap));
        });
        return getReview();
    }
}
