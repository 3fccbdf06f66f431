package dev.rensa.wallet.joint;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.transaction.JointProposal;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a member must know about a proposal before signing it, and what the member may do. The API shows it, and the
 * same answer guards each step.
 *
 * @param decline the cancellation of its nonce, with the signatures so far
 * @param definitions of its assets; null if one is unknown, so that it cannot be shown
 */
public record ProposalStanding(
        JointAccount account,
        StoredProposal proposal,
        JointProposal decline,
        @Nullable Map<AssetId, AssetDefinition> definitions,
        Set<Warning> warnings,
        Set<Action> actions) {

    /** What stands in the way of an open proposal, or makes it suspect. */
    public enum Warning {
        /** The wallet cannot show what it does. */
        UNREADABLE,
        /** A node says that its nonce is used, or a transaction that the ledger has lost is about to use it again. */
        NONCE_USED,
        /** Its policy is not the account's present one. */
        OTHER_SIGNERS,
        /** Its deadline has passed. */
        LATE,
        /** Another proposal has its nonce. At most one of them is carried out. */
        RIVAL,
        /** An open change of the signers has an earlier nonce, and would end this proposal. */
        BEHIND_CHANGE,
        /** An earlier nonce must be used first. */
        WAITS,
        /** The account has too few coins for it and the earlier proposals. */
        LACKS_COINS,
        /** It takes more from a lot than the earlier proposals leave, or the lot has expired. */
        LACKS_ASSETS,
        /** A proposal with another nonce does the same, and is open or was carried out lately. */
        REPEATS,
        /** Its fee is higher than the network demands. */
        HIGH_FEE
    }

    /** What a person can ask for. */
    public enum Action {
        /** Sign it with the wallet's key. */
        SIGN,
        /** Sign its cancellation with the wallet's key. */
        DECLINE,
        /** Add a signature that was made elsewhere. */
        ATTACH,
        /** The same for its cancellation. */
        ATTACH_DECLINE,
        /** Drop it, because no other member knows it. */
        DISCARD,
        /** Propose the same with a new nonce. */
        REPEAT
    }

    /** The name of a warning or an action in the API. */
    public static String code(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
