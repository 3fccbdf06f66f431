package dev.rensa.wallet.api.admin;

import static dev.rensa.wallet.api.common.WalletInputs.NAME_PATTERN;
import static dev.rensa.wallet.key.Wallet.MAX_LABEL_LENGTH;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.rensa.service.http.NullRefusal;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletInputs.DisplayName;
import dev.rensa.wallet.key.Vault;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request bodies for the vault, API keys and backups. */
public final class AdminBodies {

    private AdminBodies() {}

    /** An unlocking. */
    public record Unlock(
            @Size(max = Vault.MAX_PASSPHRASE_LENGTH) @Schema(examples = "correct horse battery staple") @Nullable
            String passphrase,

            @Min(1) @Max(Vault.MAX_UNLOCK_SECONDS) @Schema(examples = "600") @Nullable
            Integer seconds) {
        @Override
        public String toString() {
            return "Unlock[hidden]";
        }
    }

    /** A change of passphrase. */
    public record NewPassphrase(
            @Size(max = Vault.MAX_PASSPHRASE_LENGTH) @Nullable
            String former,

            @NotNull
            @Size(min = Vault.MIN_PASSPHRASE_LENGTH, max = Vault.MAX_PASSPHRASE_LENGTH)
            @Schema(examples = "correct horse battery staple")
            String passphrase) {
        @Override
        public String toString() {
            return "NewPassphrase[hidden]";
        }
    }

    /** A key to be made. */
    public record NewKey(
            @DisplayName
            @Schema(minLength = 1, maxLength = MAX_LABEL_LENGTH, pattern = NAME_PATTERN, examples = "payout service")
            String name,

            @NotNull @Pattern(regexp = "reader|spender|approver|till|enroller|admin") @Schema(examples = "spender")
            String role,

            @JsonDeserialize(using = NullRefusal.class) @Size(min = 1, max = WalletScope.MAX_WALLETS) @Nullable
            List<@NotNull String> wallets,

            @Nullable String shop,
            @Size(min = 1, max = Till.MAX_ASSETS) @Nullable List<@NotNull @Valid NewTillAsset> assets,

            @Size(min = 1, max = Till.MAX_ASSETS) @Nullable
            List<@NotNull @Pattern(regexp = WalletInputs.ASSET, message = WalletInputs.ASSET_RULE) String> admits) {}

    /** An asset of a till, with the limits for one of its days. */
    public record NewTillAsset(
            @NotNull
            @Pattern(regexp = WalletInputs.ASSET, message = WalletInputs.ASSET_RULE)
            @Schema(examples = "POINT")
            String asset,

            @Schema(pattern = WalletInputs.QUANTITY, examples = "100000") @Nullable
            String maxCharge,

            @Schema(pattern = WalletInputs.QUANTITY, examples = "10000") @Nullable
            String maxEarn) {}

    /** A backup to be made. */
    public record NewBackup(
            @NotNull
            @Size(min = Vault.MIN_PASSPHRASE_LENGTH, max = Vault.MAX_PASSPHRASE_LENGTH)
            @Schema(examples = "correct horse battery staple")
            String passphrase) {
        @Override
        public String toString() {
            return "NewBackup[hidden]";
        }
    }

    /** The decision to follow another ledger. */
    public record NewLedger(@NotNull Boolean payAgain) {}
}
