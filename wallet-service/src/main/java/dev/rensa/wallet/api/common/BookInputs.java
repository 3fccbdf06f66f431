package dev.rensa.wallet.api.common;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.service.books.BookPeriod;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The kinds of parameters that lists and statements share. */
public final class BookInputs {

    public static final String TRANSFER_STATES =
            "requested|reserved|signed|submitted|mined|final|failed|replaced|expired|lost|open|unpaid";
    public static final String RECEIVED_STATES = "mined|final|orphaned";

    private BookInputs() {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = BookPeriod.FROM, minLength = 1)
    public @interface PeriodFrom {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = BookPeriod.TO, minLength = 1)
    public @interface PeriodTo {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = BookPeriod.ZONE, minLength = 1)
    public @interface PeriodZone {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "The symbol of the coin, or the symbol or id of an asset. Default: coins", minLength = 1)
    public @interface OneAsset {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Only payments that show exactly this text as a `memo` or `shownMemo`", minLength = 1)
    public @interface ByMemo {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Only payments to or from this address", pattern = TextFormats.ADDRESS)
    public @interface ByCounterparty {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Only what was requested with this `Idempotency-Key`", minLength = 1)
    public @interface ByRequestKey {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "Only transfers with exactly this `reference`. `asset` is then `all` when left out",
            minLength = 1)
    public @interface ByTransferReference {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "Only transfers that have exactly this text as their id, `Idempotency-Key`, `reference` or"
                    + " transaction. `asset` is then `all` when left out",
            minLength = 1)
    public @interface BySearch {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Whether to include the lines of payouts")
    public @interface WithPayouts {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "Which time of a transfer lies in the period: `accepted` (the default), or `block` where it"
                    + " has one. With `block`, a page before the last may be short or empty")
    public @interface PeriodTime {}
}
