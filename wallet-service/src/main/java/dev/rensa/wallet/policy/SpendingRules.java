package dev.rensa.wallet.policy;

import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Checks payments against the policy of their wallet before anything is accepted. Every method that refuses a payment
 * throws a {@link ProblemException}. Thread-safe.
 */
@Singleton
public final class SpendingRules {

    private static final Duration DAY = Duration.ofDays(1);

    private final PolicyStore policies;
    private final SharedPolicies shared;
    private final Clock clock;

    public SpendingRules(PolicyStore policies, Clock clock) {
        this.policies = policies;
        this.shared = new SharedPolicies(policies);
        this.clock = clock;
    }

    /** Returns the current policy. Empty if none was ever set, in which case no approval is waiting. */
    public Optional<Policy> policy(String wallet) {
        return shared.find(wallet);
    }

    /** Rejects a payment that is forbidden even with approval. */
    public void requireAllowed(Policy policy, Spending payment) {
        if (!policy.recipients().isEmpty() && !policy.recipients().contains(payment.recipient())) {
            throw new ProblemException(
                    WalletProblem.RECIPIENT_NOT_ALLOWED, "this wallet's policy does not allow this recipient");
        }
        Long most = policy.maxTransfer();
        if (most != null && payment.cost() > most) {
            throw new ProblemException(
                    WalletProblem.TRANSFER_LIMIT,
                    "amount and fee of " + payment.cost() + " are more than this wallet's limit of " + most
                            + " mon for one transfer");
        }
    }

    /**
     * Checks a payment against the policy and counts it against the daily limit.
     *
     * @param approved whether somebody else approved it, if the policy wants that
     * @param name of the payment, from {@link #name}: a repeated request counts once
     * @return what to give to {@link #release} if the payment is not accepted
     */
    public Optional<String> pass(String wallet, Policy policy, Spending payment, boolean approved, String name) {
        requireAllowed(policy, payment);
        if (!approved) {
            requireNoApproval(wallet, policy, payment);
        }
        return count(wallet, policy, payment.cost(), name);
    }

    /** Checks several payments individually and counts their sum against the daily limit, all or none. */
    public Optional<String> passAll(String wallet, List<Spending> payments, String name) {
        Policy policy = policy(wallet).orElse(Policy.NONE);
        long sum = 0;
        for (Spending payment : payments) {
            requireAllowed(policy, payment);
            requireNoApproval(wallet, policy, payment);
            sum = sum > Long.MAX_VALUE - payment.cost() ? Long.MAX_VALUE : sum + payment.cost();
        }
        return count(wallet, policy, sum, name);
    }

    /**
     * Checks and counts a fee increase of an accepted payment.
     *
     * @param raised the payment with its new fee
     * @param more what it costs more than before, which counts against the day
     */
    public Optional<String> passRaise(String wallet, Spending raised, long more, String name) {
        Policy policy = policy(wallet).orElse(Policy.NONE);
        requireAllowed(policy, raised);
        requireNoApproval(wallet, policy, raised);
        return count(wallet, policy, more, name);
    }

    /** Releases a counted amount. */
    public void release(Optional<String> counted) {
        counted.ifPresent(policies::release);
    }

    /** Derives a deterministic name from the parts of a request. */
    public static String name(String... parts) {
        return HexFormat.of().formatHex(Sha256.hash(String.join("\n", parts).getBytes(StandardCharsets.UTF_8)));
    }

    private Optional<String> count(String wallet, Policy policy, long cost, String name) {
        Long maxDay = policy.maxDay();
        if (maxDay == null) {
            return Optional.empty();
        }
        long now = clock.millis();
        return switch (policies.count(name, wallet, cost, maxDay, now, now - DAY.toMillis())) {
            case YES -> Optional.of(name);
            case SMALLER_BEFORE ->
                throw new ProblemException(
                        WalletProblem.BUSY,
                        "the same request is still in progress with a lower fee: try again in a moment");
            case BEYOND_THE_LIMIT ->
                throw new ProblemException(
                        WalletProblem.DAY_LIMIT,
                        "amount and fee of " + cost + " mon exceed the rest of this wallet's limit of " + maxDay
                                + " mon within 24 hours: wait, or ask an administrator to change the policy");
        };
    }

    private static void requireNoApproval(String wallet, Policy policy, Spending payment) {
        if (policy.wantsApproval(payment.cost())) {
            throw new ProblemException(
                    WalletProblem.APPROVAL_NEEDED,
                    "this amount needs another person's approval: request it as a single transfer with POST"
                            + " /wallets/" + wallet + "/transfers");
        }
    }
}
