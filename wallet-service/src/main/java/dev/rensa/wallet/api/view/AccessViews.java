package dev.rensa.wallet.api.view;

import static dev.rensa.wallet.api.request.WalletInputs.NAME_PATTERN;
import static dev.rensa.wallet.key.Wallet.MAX_LABEL_LENGTH;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.AuditEntry;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.request.WalletInputs.DisplayName;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request and response bodies for API keys and the audit log. */
public final class AccessViews {

    private AccessViews() {}

    /**
     * A key to be made.
     *
     * @param name for people and logs, 1 to 100 characters
     * @param role {@code reader}, {@code spender}, {@code approver} or {@code admin}
     * @param wallets ids of the only wallets that it may see and spend from; left out, all
     */
    public record NewKey(
            @DisplayName
            @Schema(minLength = 1, maxLength = MAX_LABEL_LENGTH, pattern = NAME_PATTERN, examples = "payout service")
            String name,

            @NotNull @Pattern(regexp = "reader|spender|approver|admin") @Schema(examples = "spender")
            String role,

            @Size(min = 1, max = WalletScope.MAX_WALLETS) @Nullable
            List<@NotNull String> wallets) {}

    /**
     * A key.
     *
     * @param secret shown once, when it was made: send it in the header {@code X-Rensa-Api-Key}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record KeyView(
            String id,
            String name,
            String role,
            @Nullable List<String> wallets,
            @Nullable String secret,
            long createdAtMillis,
            String createdBy,
            @Nullable Long revokedAtMillis,
            @Nullable String revokedBy) {

        public static KeyView of(ApiKey key, @Nullable String secret) {
            return new KeyView(
                    key.id(),
                    key.name(),
                    key.role().code(),
                    key.scope().isLimited() ? key.scope().sorted() : null,
                    secret,
                    key.createdAtMillis(),
                    key.createdBy(),
                    key.revokedAtMillis(),
                    key.revokedBy());
        }

        @Override
        public String toString() {
            return "KeyView[" + id + "]";
        }
    }

    /** All keys. */
    public record KeyList(List<KeyView> keys) {}

    /** An entry of the audit log. */
    public record AuditView(String id, long atMillis, String actor, String action, String detail) {
        public static AuditView of(AuditEntry entry) {
            return new AuditView(entry.id(), entry.atMillis(), entry.actor(), entry.action(), entry.detail());
        }
    }

    /**
     * A page of the log, newest first.
     *
     * @param next give it as {@code before} to get the next page; absent on the last page
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AuditPage(
            List<AuditView> entries, @Nullable String next) {}
}
