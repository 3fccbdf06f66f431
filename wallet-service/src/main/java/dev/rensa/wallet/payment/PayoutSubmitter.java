package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.writer.PaidRequests;
import dev.rensa.wallet.transfer.writer.Payouts;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Checks a payout against its wallet's policy, and passes it to the writer. Thread-safe. */
@Singleton
public final class PayoutSubmitter {

    /** Lines are signed in their order, so a ledger that has a part of a payout has one of its first lines. */
    private static final int FIRST_LINES = 8;

    private final PaidRequests paidRequests;
    private final Wallets wallets;
    private final Payouts payouts;
    private final SpendingRules rules;

    PayoutSubmitter(Wallets wallets, Payouts payouts, SpendingRules rules, PaidRequests paidRequests) {
        this.paidRequests = paidRequests;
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

    /** The marks by which the ledger shows that it has a part of the payout with this key. */
    public static List<Hash> firstMarks(WalletId wallet, String key) {
        return IntStream.range(0, FIRST_LINES)
                .mapToObj(line -> Marks.ofLine(wallet, key, line))
                .toList();
    }

    /** Accepts all lines or none. A repeated request skips the policy. */
    public Payouts.Accepted submit(PreparedPayout payout) {
        wallets.requireUnlocked();
        PayoutRequest request = payout.request();
        WalletId wallet = request.from().wallet();
        String key = request.idempotencyKey();
        boolean skipsPolicy =
                rules.policy(wallet.value()).isEmpty() || payouts.isRepeated(request.network(), wallet, key);
        String name = SpendingRules.nameOfPayout(request.network(), wallet.value(), key, request.requestHash());
        List<String> counted = new ArrayList<>();
        if (!skipsPolicy) {
            if (rules.policy(wallet.value()).filter(Policy::hasDailyLimit).isPresent()) {
                paidRequests.requireCounted(request.network(), request.from().key(), payout.sender());
            }
            // Recognised lines are subtracted from the amount of the whole payout, so the rest needs another name.
            judge(
                    payout,
                    lines -> counted.addAll(rules.passAll(wallet.value(), lines, name)),
                    rest -> counted.addAll(rules.passAll(wallet.value(), rest, SpendingRules.name(name, "unpaid"))));
        }
        Payouts.Accepted accepted =
                DailyLimit.awaitOrRelease(rules, counted, () -> payouts.accept(request, payout.sender()));
        if (accepted.replayed()) {
            rules.release(counted);
        }
        return accepted;
    }

    /** Throws what {@link #submit} would throw now, and changes nothing. Tells whether it was accepted before. */
    public boolean check(PreparedPayout payout) {
        wallets.requireUnlocked();
        PayoutRequest request = payout.request();
        WalletId wallet = request.from().wallet();
        if (!payouts.isRepeated(request.network(), wallet, request.idempotencyKey())) {
            Consumer<List<Spending>> room = lines -> rules.requireRoom(wallet.value(), lines);
            judge(payout, room, room);
        }
        return WriterReplies.await(payouts.check(request, payout.sender()));
    }

    /** Paid lines have passed the policy before the database lost them, so they cause no refusal. */
    private void judge(PreparedPayout payout, Consumer<List<Spending>> ofAll, Consumer<List<Spending>> ofUnpaid) {
        try {
            ofAll.accept(allowedLines(payout.request(), _ -> true));
        } catch (ProblemException _) {
            Set<Integer> unpaid = paidRequests.unpaid(payout.request(), payout.sender());
            if (!unpaid.isEmpty()) {
                ofUnpaid.accept(allowedLines(payout.request(), unpaid::contains));
            }
        }
    }

    /** What the policy counts of a payout. The refusal of a line has its position. */
    private List<Spending> allowedLines(PayoutRequest request, Predicate<Integer> countsOrder) {
        String wallet = request.from().wallet().value();
        Policy policy = rules.policy(wallet).orElse(Policy.NONE);
        List<Spending> all = new ArrayList<>();
        int first = 0;
        for (int number = 0; number < request.orders().size(); number++) {
            Order order = request.orders().get(number);
            List<Spending> parts =
                    countsOrder.test(number) ? Spendings.ofLines(order).toList() : List.of();
            for (int index = 0; index < parts.size(); index++) {
                try {
                    rules.requireAllowedAtOnce(policy, parts.get(index));
                } catch (ProblemException e) {
                    throw index < order.lines()
                            ? new ProblemException(e.problem().inOperation(first + index, e.getMessage()))
                            : e;
                }
            }
            all.addAll(parts);
            first += order.lines();
        }
        return all;
    }
}
