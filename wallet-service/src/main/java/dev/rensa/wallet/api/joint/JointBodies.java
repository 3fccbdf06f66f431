package dev.rensa.wallet.api.joint;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.transaction.Memo;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.joint.JointAccounts;
import dev.rensa.wallet.key.Wallet;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request bodies for joint accounts. */
public final class JointBodies {

    private static final String LINES = "Signer lines of the form `name=key`";

    private JointBodies() {}

    /** A joint account by its first policy, by its address, or by both. */
    public record NewJointAccount(
            @WalletInputs.DisplayName
            @Schema(
                    required = true,
                    minLength = 1,
                    maxLength = Wallet.MAX_LABEL_LENGTH,
                    pattern = WalletInputs.NAME_PATTERN)
            String name,

            @Schema(pattern = TextFormats.ADDRESS) @Nullable String address,
            @Min(1) @Max(JointPolicy.MAX_KEYS) @Nullable Integer required,

            @Size(max = JointPolicy.MAX_KEYS) @Schema(description = LINES) @Nullable
            List<@NotNull String> signers) {}

    /** Other names for an account or its keys. */
    public record NewJointNames(
            @Schema(minLength = 1, maxLength = Wallet.MAX_LABEL_LENGTH, pattern = WalletInputs.NAME_PATTERN) @Nullable
            String name,

            @Size(max = JointAccounts.MAX_NAMES) @Schema(description = LINES) @Nullable
            List<@NotNull String> signers) {}

    /** A payment with {@code recipient}, or a change of the signers with {@code required}. */
    @Schema(description = "A payment with `recipient` and `quantity`, or a change with `required` and `signers`")
    public record NewProposal(
            @Schema(pattern = TextFormats.ADDRESS) @Nullable String recipient,

            @Schema(pattern = WalletInputs.ASSET, examples = "RNS") @Nullable
            String asset,

            @Schema(implementation = String.class, pattern = WalletInputs.QUANTITY, examples = "1.5") @Nullable
            JsonNode quantity,

            @Schema(implementation = Long.class, minimum = "1", maximum = WalletInputs.MOST) @Nullable
            JsonNode amount,

            @Schema(maxLength = Memo.MAX_BYTES) @Nullable String memo,
            @Min(1) @Max(JointPolicy.MAX_KEYS) @Nullable Integer required,

            @Size(max = JointPolicy.MAX_KEYS) @Schema(description = LINES) @Nullable
            List<@NotNull String> signers) {}

    /** The file that a device or a key service has written. */
    public record NewSignature(
            @NotNull @Size(max = 8_192) @Pattern(regexp = "^[A-Za-z0-9+/]+={0,2}$", message = "must be base64")
            String file,

            @Nullable Boolean declines) {}
}
