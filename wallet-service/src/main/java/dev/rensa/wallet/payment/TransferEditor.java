package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.writer.TransferReplacements;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import jakarta.inject.Singleton;
import java.util.List;

/** Checks a higher fee or a cancellation of a transfer, and passes it to the writer. Thread-safe. */
@Singleton
public final class TransferEditor {

    private final Wallets wallets;
    private final Nodes nodes;
    private final AccountViews accounts;
    private final TransferReplacements replacements;
    private final SpendingRules rules;

    public TransferEditor(
            Wallets wallets,
            Nodes nodes,
            AccountViews accounts,
            TransferReplacements replacements,
            SpendingRules rules) {
        this.wallets = wallets;
        this.nodes = nodes;
        this.accounts = accounts;
        this.replacements = replacements;
        this.rules = rules;
    }

    /** Raises the fee. The increase counts against the daily limit. Assets were checked when they were accepted. */
    public Transfer raiseFee(Transfer transfer, Amount fee, String actor) {
        requireEditable(transfer);
        AccountView sender = accounts.get(transfer.sender());
        if (transfer.order() instanceof Order.Coins coins && coins.amount().mon() > Long.MAX_VALUE - fee.mon()) {
            throw new ProblemException(RejectionReason.AMOUNT_OUT_OF_RANGE, "amount plus fee exceeds 2^63 - 1 mon");
        }
        List<String> counted = rules.passRaise(
                transfer.wallet().value(),
                Spendings.ofRaise(transfer.order(), fee),
                Math.max(0, fee.mon() - transfer.highestFee()),
                SpendingRules.name("raise", transfer.id().value(), fee.toString()));
        return DailyLimit.awaitOrRelease(rules, counted, () -> replacements.raiseFee(transfer, fee, sender, actor));
    }

    /** Skips the policy check, because cancelling ends a payment and costs only a fee that is 10% higher. */
    public Transfer cancel(Transfer transfer, String actor) {
        requireEditable(transfer);
        return WriterReplies.await(replacements.cancel(transfer, actor));
    }

    private void requireEditable(Transfer transfer) {
        CurrentNetwork.require(nodes, "this transfer", transfer.network());
        wallets.requireUnlocked();
    }
}
