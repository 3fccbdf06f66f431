package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.service.books.CsvTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A hold from its beginning to its end. Equal terms can be placed again, so the state is that of the last step. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HoldInfo(
        HoldTermsInfo terms,
        String state,
        @Nullable LegInfo taken,
        @Nullable LegInfo returned,
        List<HoldStepInfo> steps,
        boolean whole) {

    /** What a payer has reserved for a payee. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record HoldTermsInfo(
            String id,
            String payer,
            String payee,
            LegInfo held,
            @Nullable LegInfo price,
            long deadlineMillis,
            String memo) {}

    /** An amount of coins, or of one asset. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LegInfo(
            @Nullable String asset,
            @Nullable String symbol,
            @Nullable Integer decimals,
            @Nullable String lastDay,
            long amount,
            @Nullable String quantity) {

        /** Another amount of the same coins or lot. */
        public LegInfo withAmount(long units) {
            return new LegInfo(
                    asset,
                    symbol,
                    decimals,
                    lastDay,
                    units,
                    decimals == null ? null : CsvTable.decimal(units, decimals));
        }
    }

    /** One operation on a hold. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record HoldStepInfo(
            String kind,
            String transaction,
            String sender,
            long height,
            long timestampMillis,
            @Nullable Long taken) {}

    /** A hold in the list of an account. */
    public record OpenHoldInfo(HoldTermsInfo terms, String state) {}

    /** A page of the open holds that an account has placed, or that are placed for it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AccountHoldsInfo(
            List<LegInfo> reserved,
            List<OpenHoldInfo> holds,
            @Nullable String next) {}
}
