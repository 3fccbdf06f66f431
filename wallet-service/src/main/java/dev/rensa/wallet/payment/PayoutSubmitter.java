package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.writer.Payouts;
import jakarta.inject.Singleton;
import java.util.List;

/** Checks a payout against its wallet's policy, and passes it to the writer. Thread-safe. */
@Singleton
public final class PayoutSubmitter {

    private final Wallets wallets;
    private final Payouts payouts;
    private final SpendingRules rules;

    PayoutSubmitter(Wallets wallets, Payouts payouts, SpendingRules rules) {
        this.wallets = wallets;
        this.payouts = payouts;
        this.rules = rules;
    }

    /**
     * A payout request whose defaults are resolved.
     *
     * @param sender the sending account as a node sees it
     */
    public record PreparedPayout(PayoutRequest request, AccountView sender) {}

    /** Accepts all lines or none. A repeated request skips the policy. */
    public Payouts.Accepted submit(PreparedPayout payout) {
        wallets.requireUnlocked();
        PayoutRequest request = payout.request();
        WalletId wallet = request.from().wallet();
        String key = request.idempotencyKey();
        boolean skipsPolicy =
                rules.policy(wallet.value()).isEmpty() || payouts.isRepeated(request.network(), wallet, key);
        List<String> counted = skipsPolicy
                ? List.of()
                : rules.passAll(
                        wallet.value(),
                        request.orders().stream().flatMap(Spendings::ofLines).toList(),
                        SpendingRules.name(
                                "payout", request.network().toHex(), wallet.value(), key, request.requestHash()));
        Payouts.Accepted accepted =
                DailyLimit.awaitOrRelease(rules, counted, () -> payouts.accept(request, payout.sender()));
        if (accepted.replayed()) {
            rules.release(counted);
        }
        return accepted;
    }
}
