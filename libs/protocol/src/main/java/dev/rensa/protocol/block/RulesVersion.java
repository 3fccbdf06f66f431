package dev.rensa.protocol.block;

import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;

/** The versions of the rules. A header's {@code version} names the rules of its block. */
public final class RulesVersion {

    /** The coin alone. Networks that mine keep these rules. */
    public static final int COIN = 1;

    /** Adds ledger time, assets and transactions of version 2. */
    public static final int ASSETS = 2;

    /** Adds refunds, revocations and guardians. */
    public static final int REFUNDS = 3;

    /** Adds joint accounts. */
    public static final int JOINT = 4;

    /** Holds come with the same version. */
    public static final int HOLDS = JOINT;

    /** Lets a joint account change its policy. */
    public static final int POLICY_CHANGES = 5;

    /** The newest rules that this program knows. */
    public static final int NEWEST = POLICY_CHANGES;

    private RulesVersion() {}

    public static boolean isKnown(int version) {
        return version >= COIN && version <= NEWEST;
    }

    /** The first version that has a kind of operation. */
    public static int of(OperationKind kind) {
        return switch (kind) {
            case DEFINE, ISSUE, TRANSFER, REDEEM, ADMIT, FREEZE, UNFREEZE, RECLAIM, HAND_OVER, CLEAR, CERTIFY -> ASSETS;
            case REFUND, REVOKE, APPOINT -> REFUNDS;
            case HOLD, TAKE, RELEASE -> HOLDS;
        };
    }

    /** The first version whose blocks can hold a transaction. Programs that know only earlier ones cannot decode it. */
    public static int of(Transaction transaction) {
        if (transaction.joint().isPresent()) {
            boolean hasRevision = transaction.nextPolicy().isPresent()
                    || !transaction.policy().orElseThrow().isFirst();
            return hasRevision ? POLICY_CHANGES : JOINT;
        }
        return transaction instanceof AssetTransaction assets
                ? assets.operations().stream()
                        .mapToInt(it -> of(it.kind()))
                        .max()
                        .orElse(ASSETS)
                : COIN;
    }
}
