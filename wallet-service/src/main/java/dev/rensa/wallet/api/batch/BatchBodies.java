package dev.rensa.wallet.api.batch;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.Problem;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.payment.PaymentBodies;
import dev.rensa.wallet.api.payment.PaymentViews;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The request and the response of a batch of transfers. */
public final class BatchBodies {

    static final int MAX_TRANSFERS = 1_000;

    private BatchBodies() {}

    /** Independent transfers of any wallets. */
    public record NewTransferBatch(
            @NotNull @Size(min = 1, max = MAX_TRANSFERS) List<@NotNull @Valid NewBatchItem> transfers) {}

    /** The path, the header and the body of a single request. */
    public record NewBatchItem(
            @NotNull @Size(min = 1, max = 36) String walletId,

            @NotNull
            @Pattern(
                    regexp = WalletInputs.KEY_PATTERN,
                    message = "must have 1 to 255 visible ASCII characters without spaces")
            String idempotencyKey,

            @NotNull PaymentBodies.NewTransfer transfer) {}

    /** The results in the order of the request. */
    public record TransferBatchView(List<BatchResultView> results) {}

    /** What a single request would have got. It has exactly one of the last three fields. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record BatchResultView(
            int status,
            boolean replayed,
            PaymentViews.@Nullable TransferView transfer,
            PaymentViews.@Nullable ApprovalView approval,

            @Schema(ref = "Problem", implementation = Object.class) @Nullable
            Problem problem) {}
}
