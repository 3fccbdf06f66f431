package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result for each transaction of a batch.
 *
 * @param accepted how many were accepted or already known
 * @param rejected how many were refused
 * @param rejections one entry for each that was refused, in order
 */
public record BatchView(int accepted, int rejected, List<RejectedView> rejections) {

    /**
     * One transaction that was refused.
     *
     * @param index position in the batch, from 0
     * @param id its id, when it could be read
     * @param code the reason code
     * @param operation position of the operation that caused it, from 0; absent if no single operation did
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record RejectedView(
            int index,
            @Nullable String id,
            String code,
            String detail,
            @Nullable Integer operation) {

        public static RejectedView of(int index, @Nullable String id, Rejection rejection) {
            return new RejectedView(index, id, rejection.reason().code(), rejection.detail(), rejection.operation());
        }
    }
}
