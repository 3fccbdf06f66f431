package dev.rensa.network.cluster;

import dev.rensa.cli.training.TrainingGenesis;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.genesis.Retargeting;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.work.CompactTarget;
import java.math.BigInteger;
import java.util.List;

/** Networks for tests and benchmarks: their target never moves, and some accounts have coins from the beginning. */
public final class TestGenesis {

    private static final BigInteger ALL_HASHES = BigInteger.ONE.shiftLeft(256);
    private static final long COINS_EACH = 1_000_000;
    private static final long START_MILLIS = 1_767_225_600_000L;

    /** Without the faucet, validators begin only a recent genesis by themselves. */
    private static final long FOUNDING_MILLIS = System.currentTimeMillis();

    private TestGenesis() {}

    /**
     * A network.
     *
     * @param expectedHashes hashes it takes on average to find a block, at least 2
     */
    public static Genesis of(String name, long expectedHashes, int maxBlockBytes, List<FundedAccount> accounts) {
        CompactTarget target = CompactTarget.fromTarget(ALL_HASHES.divide(BigInteger.valueOf(expectedHashes)));
        return new Genesis(
                name,
                "rns",
                "RNS",
                START_MILLIS,
                target,
                target,
                Retargeting.NONE,
                1_000,
                600_000,
                Amount.ofCoins(1),
                6_307_200,
                100,
                maxBlockBytes,
                Amount.ZERO,
                allocations(accounts));
    }

    /**
     * A network of validators under the newest rules, like a new one.
     *
     * @param validators how many, with the keys of {@link ValidatorKeys}
     * @param spacingMillis least time between blocks
     */
    public static Genesis ofValidators(
            String name, int validators, long spacingMillis, int maxBlockBytes, List<FundedAccount> accounts) {
        return ofValidators(name, validators, spacingMillis, maxBlockBytes, accounts, RulesVersion.NEWEST);
    }

    /** The same under other rules, such as those that a released program knows. */
    public static Genesis ofValidators(
            String name,
            int validators,
            long spacingMillis,
            int maxBlockBytes,
            List<FundedAccount> accounts,
            int rules) {
        QuorumRules quorum = new QuorumRules(ValidatorKeys.first(validators), 60_000, rules);
        return TrainingGenesis.of(name, FOUNDING_MILLIS, spacingMillis, maxBlockBytes, allocations(accounts), quorum);
    }

    private static List<Allocation> allocations(List<FundedAccount> accounts) {
        return accounts.stream()
                .map(account -> new Allocation(account.publicKey(), Amount.ofCoins(COINS_EACH)))
                .toList();
    }
}
