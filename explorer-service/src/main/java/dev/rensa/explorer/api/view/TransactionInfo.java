package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.rensa.protocol.api.JointView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A transaction and where it stands. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TransactionInfo(
        String id,
        String sender,
        long nonce,
        String recipient,
        long amount,
        long fee,
        long validUntil,
        String memo,
        String signature,
        int size,
        TransactionStatus status,
        int version,
        @Nullable List<OperationInfo> operations,
        @Nullable Long validUntilMillis,
        @Nullable JointView joint) {

    /** The status of a transaction. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record TransactionStatus(
            boolean confirmed,
            String state,
            @Nullable String block,
            @Nullable Long height,
            @Nullable Integer index,
            @Nullable Long timestampMillis,
            long confirmations,
            @Nullable Long missingNonce,
            @JsonProperty("final") boolean isFinal) {}
}
