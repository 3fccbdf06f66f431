package dev.rensa.wallet.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.wallet.api.request.RequestBodies;
import dev.rensa.wallet.policy.Policy;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Request and response bodies for policies and approvals. */
public final class PolicyViews {

    private static final String NEGATIVE = "must not be below 0; leave it out for no limit";

    private PolicyViews() {}

    /**
     * What a wallet may spend. Sums are in mon, fees included; what is left out is not limited.
     *
     * @param maxTransfer limit per transfer
     * @param maxDay limit within any 24 hours
     * @param approvalAbove larger transfers need another person's approval
     * @param recipients addresses that may be paid, at most 1,000; anybody when left out. An empty list means the same,
     *     and is refused where it would remove the last recipient
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PolicyView(
            @Min(value = 0, message = NEGATIVE) @Schema(maximum = RequestBodies.MOST, examples = "1000000000") @Nullable
            Long maxTransfer,

            @Min(value = 0, message = NEGATIVE)
            @Schema(maximum = RequestBodies.MOST, examples = "10000000000")
            @Nullable
            Long maxDay,

            @Min(value = 0, message = NEGATIVE) @Schema(maximum = RequestBodies.MOST, examples = "500000000") @Nullable
            Long approvalAbove,

            @Size(max = Policy.MAX_RECIPIENTS) @Schema(pattern = TextFormats.ADDRESS) @Nullable
            List<String> recipients) {}

    /**
     * A request for another person's approval of a transfer.
     *
     * @param network block 0 of the network that it is to be paid on, in hexadecimal
     * @param state {@code awaiting-approval}, {@code approved} or {@code refused}
     * @param transfer what was asked for
     * @param transferId the transfer that it became
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ApprovalView(
            String id,
            String network,
            String walletId,
            String state,
            RequestBodies.NewTransfer transfer,
            String requestedBy,
            long createdAtMillis,
            @Nullable String decidedBy,
            @Nullable Long decidedAtMillis,
            @Nullable String transferId,
            boolean restored) {}

    /**
     * Approvals, newest first.
     *
     * @param next what {@code before} must be for the next page; absent on the last
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ApprovalList(
            List<ApprovalView> approvals, @Nullable String next) {}
}
