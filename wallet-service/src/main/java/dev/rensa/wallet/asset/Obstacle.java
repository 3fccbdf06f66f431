package dev.rensa.wallet.asset;

import dev.rensa.protocol.verdict.RejectionReason;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Why an operation of a request cannot be carried out.
 *
 * @param index of the operation among the requested ones
 */
public record Obstacle(int index, RejectionReason reason, String detail) {

    private static final Set<String> RULE_CODES =
            EnumSet.range(RejectionReason.INSUFFICIENT_FUNDS, RejectionReason.HOLD_NOT_LATE).stream()
                    .map(RejectionReason::code)
                    .collect(Collectors.toUnmodifiableSet());

    /** Whether a node's refusal names a rule of the ledger. No other plan helps against a full or failing node. */
    public static boolean isRuleCode(@Nullable String code) {
        return code != null && RULE_CODES.contains(code);
    }
}
