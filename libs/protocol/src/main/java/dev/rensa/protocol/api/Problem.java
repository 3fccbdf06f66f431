package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.verdict.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * An error in the format of RFC 9457, served as {@code application/problem+json}.
 *
 * @param type a URI that names the kind of problem: {@code urn:rensa:problem:} and the code
 * @param title the code in words
 * @param status the HTTP status
 * @param detail what was wrong in this request, which limit or setting applies, and what to do
 * @param code the reason code, for programs
 * @param operation position of the operation that caused it, from 0; absent if no single operation did
 * @param cause the detail without the position of its operation; absent without {@code operation}
 * @param neededMon the coins that a refused payment needs, with its fee; absent if the refusal is not about coins
 * @param availableMon the coins that the account could pay, if they are too few
 * @param reservedMon the further coins that its open payments reserve
 * @param limitMon the limit in coins that the payment would exceed
 * @param outcome {@link #UNPAID} or {@link #KEY_USED}; absent if an earlier attempt of the request may have been accepted
 * @param traceId the id under which the wallet logs the request; absent in the answers of other services
 * @param figures what a refused payment needs, in the same form for coins and assets
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Problem(
        String type,
        String title,
        int status,
        @Nullable String detail,
        String code,
        @Nullable Integer operation,
        @Nullable String cause,
        @Nullable Long neededMon,
        @Nullable Long availableMon,
        @Nullable Long reservedMon,
        @Nullable Long limitMon,
        @Nullable String outcome,
        @Nullable String traceId,
        @Nullable Figures figures) {

    /** Media type of a problem document. */
    public static final String MEDIA_TYPE = "application/problem+json";

    /** No attempt of the request was accepted, and none that the service is working on will be. */
    public static final String UNPAID = "unpaid";

    /** The idempotency key or the order number belongs to a request that was accepted earlier. */
    public static final String KEY_USED = "key-used";

    /**
     * The amounts of a refused payment, as decimal texts.
     *
     * @param symbol of the coin or of the asset
     * @param needed for the coin with the fee
     * @param available what the account could pay, if that is too little
     * @param limit the limit that the payment would exceed
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Figures(
            String symbol,
            String needed,
            @Nullable String available,
            @Nullable String limit) {}

    /** The problem document of a rejection. */
    public static Problem of(int status, Rejection rejection) {
        return of(status, rejection.reason().code(), rejection.detail())
                .inOperation(rejection.operation(), rejection.cause());
    }

    /** The same with the position of the operation that caused it, and with the detail that lacks this position. */
    public Problem inOperation(@Nullable Integer index, @Nullable String bare) {
        return new Problem(
                type,
                title,
                status,
                detail,
                code,
                index,
                bare,
                neededMon,
                availableMon,
                reservedMon,
                limitMon,
                outcome,
                traceId,
                figures);
    }

    /** The same problem in other words. */
    public Problem withDetail(String words) {
        return new Problem(
                type,
                title,
                status,
                words,
                code,
                operation,
                cause,
                neededMon,
                availableMon,
                reservedMon,
                limitMon,
                outcome,
                traceId,
                figures);
    }

    /** The same with the figures of an account that has too few coins. */
    public Problem withShortage(long needed, long available, long reserved) {
        return new Problem(
                type, title, status, detail, code, operation, cause, needed, available, reserved, null, outcome,
                traceId, figures);
    }

    /** The same with the figures of a limit in coins. */
    public Problem withLimit(long needed, long limit) {
        return new Problem(
                type, title, status, detail, code, operation, cause, needed, null, null, limit, outcome, traceId,
                figures);
    }

    /** The same with the amounts of the refused payment. */
    public Problem withFigures(Figures amounts) {
        return new Problem(
                type,
                title,
                status,
                detail,
                code,
                operation,
                cause,
                neededMon,
                availableMon,
                reservedMon,
                limitMon,
                outcome,
                traceId,
                amounts);
    }

    /** The same with what is known of all attempts of the request. */
    public Problem withOutcome(String known) {
        return new Problem(
                type,
                title,
                status,
                detail,
                code,
                operation,
                cause,
                neededMon,
                availableMon,
                reservedMon,
                limitMon,
                known,
                traceId,
                figures);
    }

    /** The same as the answer to a request with this trace id. */
    public Problem withTraceId(@Nullable String id) {
        return new Problem(
                type,
                title,
                status,
                detail,
                code,
                operation,
                cause,
                neededMon,
                availableMon,
                reservedMon,
                limitMon,
                outcome,
                id,
                figures);
    }

    /** A problem document with a code of a service's own. */
    public static Problem of(int status, String code, String detail) {
        String words = code.replace('-', ' ');
        String title = Character.toUpperCase(words.charAt(0)) + words.substring(1);
        return new Problem(
                "urn:rensa:problem:" + code,
                title,
                status,
                detail,
                code,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }
}
