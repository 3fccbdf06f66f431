package dev.rensa.wallet.api.common;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Wallet;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The kinds of parameters and fields that several requests have. */
public final class WalletInputs {
    /** Header that identifies a request, so that a repeated request is not paid again. */
    public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    /** It has no spaces, so no client can use the key of an approved transfer. */
    public static final String KEY_PATTERN = "^[!-~]{1,255}$";

    /** A display name has a visible character and no control character. */
    public static final String NAME_PATTERN =
            "^[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*$";

    /** A symbol or an id. */
    public static final String ASSET = "^([A-Z][A-Z0-9]{0,11}|[0-9a-fA-F]{64})$";

    public static final String ASSET_RULE = "`asset` must be a symbol in capitals, such as POINT, or an id";

    /** An amount of an asset as a decimal text. */
    public static final String QUANTITY = "^[0-9]{1,19}([.][0-9]{1,8})?$";

    /** The same, or a word: only coins, or coins and all assets. */
    public static final String ASSET_OR_ALL = "^([A-Z][A-Z0-9]{0,11}|[0-9a-fA-F]{64}|all|coins)$";

    public static final String LAST_DAY = "^([0-9]{4}-[0-9]{2}-[0-9]{2}|never)$";

    /** Maximum value of a limit, in mon. */
    public static final String MOST = "9223372036854775807";

    /** Maximum fee, in mon. */
    public static final String MOST_FEE = "200000000000000000";

    private WalletInputs() {}

    /** The problem of a cursor that names no entry of its list. */
    public static ProblemException unknownCursor() {
        return ProblemException.malformed("the parameter `before` must be `next` of the previous page");
    }

    /** The parameter {@code limit} of a list. */
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = {})
    @Min(1)
    @Max(1_000)
    @Schema(description = "Maximum number of entries per page. A page may have fewer, so follow `next`")
    public @interface PageLimit {
        String message() default "";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "`next` of the previous page", minLength = 1)
    public @interface PageCursor {}

    /** A cursor that is compared as text. A word such as {@code undefined} would give the first page for ever. */
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = {})
    @Pattern(regexp = "^[0-9a-f][0-9a-f-]*$", message = "must be `next` of the previous page")
    @Schema(description = "`next` of the previous page", minLength = 1)
    public @interface IdCursor {
        String message() default "";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    /** The index of an account in a query. No account has the highest value, but the released API permits it. */
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = {})
    @Min(0)
    @Max(Wallet.MAX_ACCOUNTS)
    @Schema(description = "Index of an account")
    public @interface AccountIndex {
        String message() default "";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    /** The header {@value #IDEMPOTENCY_KEY}. */
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = {})
    @Pattern(
            regexp = KEY_PATTERN,
            message = "`Idempotency-Key` must have 1 to 255 visible ASCII characters without spaces")
    @Schema(
            description =
                    "Identifies the request within its wallet, such as an order number. A repetition with the same key "
                            + "does not pay again, also after a restart. Another body with that key gets "
                            + "`idempotency-key-reused`. Without a key, each request pays",
            minLength = 1)
    public @interface RequestKey {
        String message() default "";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    /** Only the network's prefix tells whether it is valid: see {@link RequestReader#address}. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(required = true, pattern = TextFormats.ADDRESS, examples = TextFormats.EXAMPLE_ADDRESS)
    public @interface RequiredAddress {}

    /** A name that people read. White space around it does not count, and the resource strips it. */
    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = DisplayNameCheck.class)
    public @interface DisplayName {
        String message() default "must have 1 to " + Wallet.MAX_LABEL_LENGTH + " characters and no control characters";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    /** Checks a {@link DisplayName}. */
    public static final class DisplayNameCheck implements ConstraintValidator<DisplayName, String> {
        @Override
        public boolean isValid(@Nullable String name, ConstraintValidatorContext context) {
            return name != null && isName(name, Wallet.MAX_LABEL_LENGTH);
        }
    }

    /** Whether a text can name a wallet. White space around it does not count. */
    public static boolean isName(String name, int maxLength) {
        String text = name.strip();
        return !text.isEmpty() && text.length() <= maxLength && text.chars().noneMatch(Character::isISOControl);
    }
}
