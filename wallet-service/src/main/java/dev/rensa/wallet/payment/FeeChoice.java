package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.node.Fees;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks the fee that a request names, or chooses one by the nodes' advice. Thread-safe. */
final class FeeChoice {

    private static final String DEFAULT_URGENCY = "soon";

    private final Fees fees;

    FeeChoice(Fees fees) {
        this.fees = fees;
    }

    Amount forCoins(CoinDraft draft, Amount minimum) {
        Amount given = draft.fee();
        if (given == null) {
            return advisedForCoins(draft, minimum);
        }
        if (given.isLessThan(minimum)) {
            throw new ProblemException(
                    RejectionReason.FEE_BELOW_MINIMUM,
                    "the fee of " + given + " is below this network's minimum of " + minimum);
        }
        return given;
    }

    /** An explicit urgency requires an estimate. Other requests pay the minimum fee if no node provides one. */
    private Amount advisedForCoins(CoinDraft draft, Amount minimum) {
        int bytes = CoinTransaction.MIN_BYTES + draft.memo().getBytes(StandardCharsets.UTF_8).length;
        try {
            return fees.estimate(Objects.requireNonNullElse(draft.urgency(), DEFAULT_URGENCY), bytes)
                    .orElseThrow(() -> ProblemException.malformed(
                            "the field `urgency` must be one of next, soon and relaxed: mined within 1, 5 or 20 "
                                    + "blocks"));
        } catch (NodeUnavailableException e) {
            if (draft.urgency() != null) {
                throw e;
            }
            return minimum;
        }
    }

    /**
     * An account that cannot pay the advised fee offers the least one. The writer checks that again, with what is
     * reserved.
     *
     * @param given null if the request names none
     */
    Amount forAssets(@Nullable Amount given, List<AssetOperation> operations, Amount minimum, AccountView sender) {
        Amount least = OperationList.leastFee(operations, minimum);
        if (given == null) {
            int bytes = Transaction.SMALLEST_BYTES
                    + operations.stream().mapToInt(AssetOperation::size).sum();
            return fees.estimate(DEFAULT_URGENCY, bytes)
                    .filter(advised -> advised.mon() > least.mon() && advised.mon() <= sender.balance())
                    .orElse(least);
        }
        if (given.isLessThan(least)) {
            throw new ProblemException(
                    RejectionReason.FEE_BELOW_MINIMUM,
                    "the fee must be at least " + least.mon()
                            + " mon: the network's minimum, and one coin for each definition");
        }
        return given;
    }
}
