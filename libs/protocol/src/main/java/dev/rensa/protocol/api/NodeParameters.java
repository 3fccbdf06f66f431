package dev.rensa.protocol.api;

import jakarta.validation.Constraint;
import jakarta.validation.Payload;
import jakarta.validation.constraints.Pattern;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The parameters that several calls of a node have. */
public final class NodeParameters {
    /** So many of the longest addresses fit into a request line of 4 KiB. */
    public static final int MAX_ADDRESSES = 40;

    private static final String SOME_ID = "5f0a3c1d9be27746f0c2aa5d1d6b8f3e4c9a7b20e1f4d3c2b1a09f8e7d6c5b4a";

    private NodeParameters() {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Maximum number of entries in the page", examples = "20")
    public @interface PageSize {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Lowest height of the page; by default the newest page is returned", examples = "0")
    public @interface FirstHeight {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "Hash, canonical height, or `tip`",
            pattern = "^(tip|[0-9]{1,18}|[0-9a-fA-F]{64})$",
            examples = "tip")
    public @interface BlockName {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "An account's address", pattern = TextFormats.ADDRESS, examples = TextFormats.EXAMPLE_ADDRESS)
    public @interface AccountAddress {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "Up to " + MAX_ADDRESSES + " addresses, separated by commas",
            minLength = 1,
            examples = TextFormats.EXAMPLE_ADDRESS)
    public @interface AddressList {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "The address of the only shop to list; `after` is then ignored",
            pattern = TextFormats.ADDRESS,
            examples = TextFormats.EXAMPLE_ADDRESS)
    public @interface OneShop {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "`next` of the page before",
            pattern = TextFormats.ADDRESS,
            examples = TextFormats.EXAMPLE_ADDRESS)
    public @interface AfterShop {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "An asset's symbol or id",
            pattern = "^([A-Z][A-Z0-9]{0,11}|[0-9a-fA-F]{64})$",
            examples = "POINT")
    public @interface AssetName {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "First day of the period, in the asset's offset", format = "date", examples = "2027-03-01")
    public @interface FromDay {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Last day of the period, in the asset's offset", format = "date", examples = "2027-03-31")
    public @interface ToDay {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Vote even if the change could stop the network", examples = "false")
    public @interface Force {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "Only check the transaction and report the result; it is not added to the mempool",
            examples = "true")
    public @interface DryRun {}

    /** The id of a transaction. */
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = {})
    @Pattern(regexp = TextFormats.HASH, message = TextFormats.HASH_EXPECTED)
    @Schema(description = "A transaction's id, 64 hexadecimal digits", examples = SOME_ID)
    public @interface HexId {
        String message() default "";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    /** The id of a hold. */
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = {})
    @Pattern(regexp = TextFormats.HASH, message = TextFormats.HASH_EXPECTED)
    @Schema(description = "A hold's id, 64 hexadecimal digits", examples = SOME_ID)
    public @interface HoldId {
        String message() default "";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    /** The key of a node. */
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = {})
    @Pattern(regexp = TextFormats.NODE_KEY, message = TextFormats.NODE_KEY_EXPECTED)
    @Schema(description = "A node's key: `nodeKey` of its status, or the form `validator1p…`", examples = SOME_ID)
    public @interface HexKey {
        String message() default "";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }
}
