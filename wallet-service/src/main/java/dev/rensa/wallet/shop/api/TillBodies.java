package dev.rensa.wallet.shop.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.wallet.api.common.WalletInputs;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request bodies for cards and sales. */
public final class TillBodies {

    /** It is part of a path, and begins with neither a dot nor a dash. */
    static final String ORDER = "^[A-Za-z0-9][A-Za-z0-9._:-]{0,63}$";

    static final String ORDER_RULE =
            "`order` must have 1 to 64 letters, digits or . _ : - and begin with a letter or a digit";

    private static final int MAX_TYPED = 100;

    private TillBodies() {}

    /** The code of a card as it was typed. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(examples = "ZQRZ-HYMS-3N5E-2DVK")
    @interface TypedCode {}

    /** An amount that may be 0. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(implementation = Long.class, minimum = "0", maximum = WalletInputs.MOST)
    @interface Units {}

    /** The same as a decimal text. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(implementation = String.class, pattern = WalletInputs.QUANTITY, examples = "120")
    @interface Decimal {}

    /** A sale. It spends {@code quantity}, earns {@code earnQuantity}, or both. */
    public record NewSale(
            @NotNull @Pattern(regexp = ORDER, message = ORDER_RULE) @Schema(examples = "4712")
            String order,

            @NotNull @Size(max = MAX_TYPED) @TypedCode String card,

            @Pattern(regexp = WalletInputs.ASSET, message = WalletInputs.ASSET_RULE)
            @Schema(examples = "POINT")
            @Nullable
            String asset,

            @Units @Nullable JsonNode amount,
            @Decimal @Nullable JsonNode quantity,
            @Units @Nullable JsonNode earnAmount,
            @Decimal @Nullable JsonNode earnQuantity) {

        @Override
        public String toString() {
            return "NewSale[" + order + "]";
        }
    }

    /** The part of a sale to undo. Without any field, all that is left. */
    public record NewRefund(
            @Units @Nullable JsonNode amount,
            @Decimal @Nullable JsonNode quantity,
            @Units @Nullable JsonNode earnAmount,
            @Decimal @Nullable JsonNode earnQuantity) {}

    /** A presented card. */
    public record NewCardLook(
            @NotNull @Size(max = MAX_TYPED) @TypedCode String card,

            @Pattern(regexp = WalletInputs.ASSET, message = WalletInputs.ASSET_RULE)
            @Schema(examples = "POINT")
            @Nullable
            String asset) {

        @Override
        public String toString() {
            return "NewCardLook[hidden]";
        }
    }

    /** A customer's link. */
    public record NewCardVisit(
            @NotNull @Size(max = MAX_TYPED) String secret) {

        @Override
        public String toString() {
            return "NewCardVisit[hidden]";
        }
    }

    /** An account whose key is lost, and the account that gets its lots. */
    public record NewRecovery(
            @WalletInputs.RequiredAddress @Nullable String holder,
            @WalletInputs.RequiredAddress @Nullable String recipient) {}
}
