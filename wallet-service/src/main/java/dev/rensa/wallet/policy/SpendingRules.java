package dev.rensa.wallet.policy;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Checks payments against the policy of their wallet before anything is accepted. Every method that refuses a payment
 * throws a {@link ProblemException}. Thread-safe.
 */
@Singleton
public final class SpendingRules {

    /** The time that a daily limit covers. */
    public static final Duration DAY = Duration.ofDays(1);

    private final PolicyStore policies;
    private final Clock clock;

    public SpendingRules(PolicyStore policies, Clock clock) {
        this.policies = policies;
        this.clock = clock;
    }

    /** Returns the current policy. Empty if none was ever set, in which case no approval is waiting. */
    public Optional<Policy> policy(String wallet) {
        return policies.find(wallet);
    }

    /** Rejects a payment that is forbidden even with approval. */
    public void requireAllowed(Policy policy, Spending payment) {
        if (!policy.recipients().isEmpty() && !policy.recipients().containsAll(payment.recipients())) {
            throw new ProblemException(
                    WalletProblem.RECIPIENT_NOT_ALLOWED, "this wallet's policy does not allow this recipient");
        }
        Long most = policy.maxTransfer();
        if (most != null && payment.cost() > most) {
            String detail = "amount and fee of " + Amount.inWords(payment.cost())
                    + " are more than this wallet's limit of " + Amount.inWords(most) + " for one transfer";
            throw new ProblemException(
                    WalletProblem.TRANSFER_LIMIT.problem(detail).withLimit(payment.cost(), most));
        }
        for (AssetSpending asset : payment.assets()) {
            requireAllowed(policy, asset);
        }
    }

    /** Also rejects a payment that would need an approval. It counts nothing. */
    public void requireAllowedAtOnce(Policy policy, Spending payment) {
        requireAllowed(policy, payment);
        requireNoApproval(policy, payment);
    }

    private static void requireAllowed(Policy policy, AssetSpending spending) {
        AssetDefinition asset = spending.definition();
        AssetLimits limits = policy.assets().get(asset.id());
        if (limits == null) {
            if (policy.isLimited()) {
                throw new ProblemException(
                        WalletProblem.ASSET_NOT_ALLOWED,
                        "this wallet's policy has limits, but none for " + asset.symbol()
                                + ": ask an administrator to add it to the policy's `assets`");
            }
            return;
        }
        Long most = limits.maxTransfer();
        if (spending.handsOver() && (most != null || limits.maxDay() != null)) {
            throw new ProblemException(
                    WalletProblem.TRANSFER_LIMIT,
                    "a new issuer, whom a guardian can name too, could issue more than this wallet's limits for "
                            + asset.symbol() + ": ask an administrator to remove its `maxTransfer` and `maxDay` first");
        }
        if (most != null && spending.units() > most) {
            String detail = asset.format(spending.units()) + " are more than this wallet's limit of "
                    + asset.format(most) + " for one transfer";
            throw new ProblemException(
                    WalletProblem.TRANSFER_LIMIT.problem(detail).withFigures(figures(asset, spending.units(), most)));
        }
    }

    /**
     * Checks a payment against the policy and counts it against the daily limit.
     *
     * @param approved whether somebody else approved it, if the policy wants that
     * @param name of the payment, from {@link #name}: a repeated request counts once
     * @return what to give to {@link #release} if the payment is not accepted
     */
    public List<String> pass(String wallet, Policy policy, Spending payment, boolean approved, String name) {
        requireAllowed(policy, payment);
        if (!approved) {
            requireNoApproval(policy, payment);
        }
        return count(wallet, policy, payment, name);
    }

    /** Checks several payments individually and counts their sum against the daily limit, all or none. */
    public List<String> passAll(String wallet, List<Spending> payments, String name) {
        Policy policy = policy(wallet).orElse(Policy.NONE);
        for (Spending payment : payments) {
            requireAllowedAtOnce(policy, payment);
        }
        return count(wallet, policy, Spending.total(payments), name);
    }

    /**
     * Checks and counts a fee increase of an accepted payment.
     *
     * @param raised the payment with its new fee
     * @param more what it costs more than before, which counts against the day
     */
    public List<String> passRaise(String wallet, Spending raised, long more, String name) {
        Policy policy = policy(wallet).orElse(Policy.NONE);
        requireAllowedAtOnce(policy, raised);
        return count(wallet, policy, Spending.ofFee(Amount.ofMon(more)), name);
    }

    /** Rejects an amount of an asset for which the daily limit has no room now. It counts nothing. */
    public void requireRoom(String wallet, Policy policy, AssetDefinition asset, long units) {
        AssetLimits limits = policy.assets().get(asset.id());
        Long maxDay = limits == null ? null : limits.maxDay();
        if (maxDay != null && units > maxDay - policies.counted(wallet, asset.id(), clock.millis() - DAY.toMillis())) {
            throw refusal(new PolicyStore.Excess(new PolicyStore.Claim("", asset, units, maxDay), false));
        }
    }

    /** The same for the sum of several payments, with their fees. */
    public void requireRoom(String wallet, List<Spending> payments) {
        Policy policy = policy(wallet).orElse(Policy.NONE);
        Spending total = Spending.total(payments);
        Long maxDay = policy.maxDay();
        if (maxDay != null
                && total.cost()
                        > Math.max(0, maxDay - policies.counted(wallet, null, clock.millis() - DAY.toMillis()))) {
            throw refusal(new PolicyStore.Excess(new PolicyStore.Claim("", null, total.cost(), maxDay), false));
        }
        total.assets().forEach(asset -> requireRoom(wallet, policy, asset.definition(), asset.units()));
    }

    /** Releases counted amounts. */
    public void release(List<String> counted) {
        counted.forEach(policies::release);
    }

    /** Derives a deterministic name from the parts of a request. */
    public static String name(String... parts) {
        return HexFormat.of().formatHex(Sha256.hash(String.join("\n", parts).getBytes(StandardCharsets.UTF_8)));
    }

    /** The name of a request that has an idempotency key. */
    public static String nameOfRequest(BlockHash network, String wallet, String key, String requestHash) {
        return name(network.toHex(), wallet, key, requestHash);
    }

    /** The name of a payout whose lines are all counted. */
    public static String nameOfPayout(BlockHash network, String wallet, String key, String requestHash) {
        return name("payout", network.toHex(), wallet, key, requestHash);
    }

    /** The name under which a payment's units of an asset are counted. */
    public static String nameOfUnits(String payment, AssetId asset) {
        return name(payment, asset.toHex());
    }

    private List<String> count(String wallet, Policy policy, Spending payment, String name) {
        List<PolicyStore.Claim> claims = new ArrayList<>();
        if (policy.maxDay() != null) {
            claims.add(new PolicyStore.Claim(name, null, payment.cost(), policy.maxDay()));
        }
        for (AssetSpending asset : payment.assets()) {
            AssetId id = asset.definition().id();
            AssetLimits limits = policy.assets().get(id);
            if (limits != null && limits.maxDay() != null && asset.units() > 0) {
                claims.add(new PolicyStore.Claim(
                        nameOfUnits(name, id), asset.definition(), asset.units(), limits.maxDay()));
            }
        }
        if (claims.isEmpty()) {
            return List.of();
        }
        long now = clock.millis();
        Optional<PolicyStore.Excess> excess = policies.count(wallet, claims, now, now - DAY.toMillis());
        if (excess.isPresent()) {
            throw refusal(excess.get());
        }
        return claims.stream().map(PolicyStore.Claim::name).toList();
    }

    private static ProblemException refusal(PolicyStore.Excess excess) {
        PolicyStore.Claim claim = excess.claim();
        AssetDefinition asset = claim.asset();
        if (excess.smallerBefore()) {
            return new ProblemException(
                    WalletProblem.BUSY,
                    "the same request is still in progress with a lower " + (asset == null ? "fee" : "amount")
                            + ": try again in a moment");
        }
        String amount =
                asset == null ? "amount and fee of " + Amount.inWords(claim.amount()) : asset.format(claim.amount());
        String limit = asset == null ? Amount.inWords(claim.maxDay()) : asset.format(claim.maxDay());
        Problem problem = WalletProblem.DAY_LIMIT.problem(amount + " exceed the rest of this wallet's limit of " + limit
                + " within 24 hours: wait, or ask an administrator to change the policy");
        return new ProblemException(
                asset == null
                        ? problem.withLimit(claim.amount(), claim.maxDay())
                        : problem.withFigures(figures(asset, claim.amount(), claim.maxDay())));
    }

    private static Problem.Figures figures(AssetDefinition asset, long needed, long limit) {
        return new Problem.Figures(asset.symbol(), asset.toQuantity(needed), null, asset.toQuantity(limit));
    }

    private static void requireNoApproval(Policy policy, Spending payment) {
        if (policy.needsApproval(payment)) {
            throw new ProblemException(
                    WalletProblem.APPROVAL_NEEDED,
                    "this amount needs another person's approval, which only a single payment can get: request it alone");
        }
    }
}
