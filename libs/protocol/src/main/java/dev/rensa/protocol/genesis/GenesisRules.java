package dev.rensa.protocol.genesis;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.work.CompactTarget;
import java.util.List;
import java.util.regex.Pattern;

/** Validates the fields of a genesis and provides the error messages. */
final class GenesisRules {

    private static final Pattern PREFIX = Pattern.compile("[a-z]{1,16}");
    private static final long DAY_MILLIS = 86_400_000L;

    private GenesisRules() {}

    static void check(
            String name,
            String addressPrefix,
            String coinSymbol,
            long timestampMillis,
            CompactTarget easiestTarget,
            CompactTarget initialTarget,
            long spacingMillis,
            long halfLifeMillis,
            Amount subsidy,
            long halvingInterval,
            long checkpointInterval,
            int maxBlockBytes,
            List<Allocation> allocations) {
        require(!name.isBlank() && name.length() <= 64, "name", "must have 1 to 64 characters");
        require(PREFIX.matcher(addressPrefix).matches(), "addressPrefix", "must be 1 to 16 lower-case letters");
        require(!coinSymbol.isBlank() && coinSymbol.length() <= 12, "coinSymbol", "must have 1 to 12 characters");
        require(timestampMillis >= 0, "timestampMillis", "must not be negative");
        require(
                initialTarget.target().compareTo(easiestTarget.target()) <= 0,
                "initialTargetBits",
                "must not be easier than easiestTargetBits");
        require(spacingMillis >= 1 && spacingMillis <= DAY_MILLIS, "spacingMillis", "must be 1 to " + DAY_MILLIS);
        require(
                halfLifeMillis >= 1 && halfLifeMillis <= Integer.MAX_VALUE,
                "halfLifeMillis",
                "must be 1 to " + Integer.MAX_VALUE);
        require(halvingInterval >= 1, "halvingInterval", "must be at least 1");
        require(checkpointInterval >= 1, "checkpointInterval", "must be at least 1");
        require(
                maxBlockBytes >= CoinTransaction.MAX_BYTES && maxBlockBytes <= Block.MAX_TRANSACTION_BYTES,
                "maxBlockBytes",
                "must be " + CoinTransaction.MAX_BYTES + " to " + Block.MAX_TRANSACTION_BYTES);
        require(
                allocations.size() <= Genesis.MAX_ALLOCATIONS,
                "allocations",
                "must be at most " + Genesis.MAX_ALLOCATIONS);
        checkSupply(subsidy, halvingInterval, allocations);
    }

    /** All coins that can ever exist must fit into 2⁶³ − 1 mon: then no balance can overflow. */
    private static void checkSupply(Amount subsidy, long halvingInterval, List<Allocation> allocations) {
        try {
            long supply = Math.multiplyExact(Math.multiplyExact(subsidy.mon(), halvingInterval), 2L);
            for (int i = 0; i < allocations.size(); i++) {
                Allocation allocation = allocations.get(i);
                require(!allocation.amount().isZero(), "allocations", "must not contain an allocation of 0");
                require(
                        i == 0 || !allocations.get(i - 1).account().equals(allocation.account()),
                        "allocations",
                        "must contain one allocation per account: add them up");
                supply = Math.addExact(supply, allocation.amount().mon());
            }
        } catch (ArithmeticException e) {
            throw new InvalidGenesisException(
                    "/subsidy", "allocations and 2 x subsidy x halvingInterval together exceed 2^63 - 1 mon");
        }
    }

    /** The constraints of a quorum network on the other fields. Fields that concern mining have one permitted value. */
    record OfQuorum(
            CompactTarget easiestTarget,
            CompactTarget initialTarget,
            Retargeting retargeting,
            long spacingMillis,
            long checkpointInterval) {

        void check(QuorumRules rules) {
            String target = QuorumRules.TARGET.toHex();
            String reason = "with validators: nothing is mined";
            require(easiestTarget.equals(QuorumRules.TARGET), "easiestTargetBits", "must be " + target + " " + reason);
            require(initialTarget.equals(QuorumRules.TARGET), "initialTargetBits", "must be " + target + " " + reason);
            require(retargeting == Retargeting.NONE, "retargeting", "must be `none` " + reason);
            // Other blocks have room in their header to say whom their leader wants to add or remove.
            require(checkpointInterval >= 2, "checkpointInterval", "must be at least 2 with validators");
            require(
                    rules.heartbeatMillis() >= spacingMillis && rules.heartbeatMillis() <= DAY_MILLIS,
                    "quorum",
                    "must have a `heartbeatMillis` of `spacingMillis` to " + DAY_MILLIS);
            require(RulesVersion.isKnown(rules.rules()), "quorum", "must have `rules` of 1 to " + RulesVersion.NEWEST);
        }
    }

    private static void require(boolean holds, String field, String rule) {
        if (!holds) {
            throw new InvalidGenesisException("/" + field, "`" + field + "` " + rule);
        }
    }
}
