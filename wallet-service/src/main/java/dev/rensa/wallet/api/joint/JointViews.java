package dev.rensa.wallet.api.joint;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.asset.DefinitionView;
import dev.rensa.protocol.api.asset.TotalsView;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies for joint accounts. */
public final class JointViews {

    private JointViews() {}

    /** The key with which a wallet signs for joint accounts. */
    public record WalletSignerView(String key, String line) {}

    /** A key of a policy. The last three fields are present only in a proposal. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record JointSignerView(
            String key,
            @Nullable String name,
            boolean own,
            @Nullable Boolean signed,
            @Nullable Boolean declined,
            @Nullable Boolean recorded) {}

    /** A joint account of a wallet. */
    public record JointAccountView(
            String walletId,
            String name,
            String address,
            long balance,
            String coins,
            long nextNonce,
            long revision,
            int required,
            List<JointSignerView> signers,
            boolean proven) {}

    /** The joint accounts that the caller may see. */
    public record JointAccountList(List<JointAccountView> accounts) {}

    /** Who must sign a proposal, and who has. */
    public record JointPolicyView(int required, int missing, List<JointSignerView> signers) {}

    /** An amount of the coin, or of one lot of an asset. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ProposedAmountView(
            @Schema(examples = "RNS") String symbol,
            String quantity,
            long amount,
            @Nullable String lastDay,
            @Nullable String asset) {}

    /** The terms of a hold that an operation places, takes or releases. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ProposedHoldView(
            String id,
            String payer,
            String payee,
            ProposedAmountView held,
            @Nullable ProposedAmountView price,
            long deadlineMillis) {}

    /** One operation of a proposal, as its bytes have it. Only the fields of its kind are present. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ProposedOperationView(
            @Schema(examples = "transfer") String kind,
            @Nullable String symbol,
            @Nullable String asset,
            @Nullable ProposedAmountView moved,
            @Nullable String holder,
            @Nullable String recipient,
            @Nullable String shop,
            @Nullable String sale,
            @Nullable DefinitionView definition,
            @Nullable String day,
            @Nullable TotalsView totals,
            @Nullable ProposedHoldView hold,
            String memo) {}

    /** A proposal of a joint account, as one wallet knows it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record JointProposalView(
            String digest,
            String walletId,
            String address,
            String accountName,
            long nonce,
            String kind,
            String state,
            @Nullable List<ProposedOperationView> operations,
            ProposedAmountView fee,
            @Nullable Long validUntil,
            @Nullable Long validUntilMillis,
            JointPolicyView policy,
            @Nullable JointPolicyView nextPolicy,
            String declineDigest,
            int missingDeclines,
            List<String> warnings,
            List<String> actions,
            @Nullable String refusalCode,
            @Nullable String refusal,
            @Nullable String transactionId,
            @Nullable Long height,
            long seenAtMillis,
            @Nullable Long endedAtMillis,
            String draft) {}

    /** Proposals, the newest first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record JointProposalPage(
            List<JointProposalView> proposals, @Nullable String next) {}
}
