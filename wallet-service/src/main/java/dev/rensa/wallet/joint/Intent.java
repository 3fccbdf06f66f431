package dev.rensa.wallet.joint;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.JointDraft;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What a member wants a joint account to do. The nonce, the fee and the lots are not chosen yet. */
public sealed interface Intent {

    /**
     * A payment of coins.
     *
     * @param validUntil its last height; 0 for always
     */
    record Coins(PublicKey recipient, Amount amount, String memo, long validUntil) implements Intent {}

    /** A payment of an asset, from the lots that expire first. */
    record Asset(AssetDefinition definition, AssetOperation.Send payment, long validUntilMillis) implements Intent {}

    /** Operations that name their lots already. */
    record Operations(List<AssetOperation> operations, long validUntilMillis) implements Intent {}

    /**
     * Other signers for the same address.
     *
     * @param names the member's own names for the keys
     */
    record Change(JointPolicy next, Map<SignerKey, String> names, long validUntilMillis) implements Intent {}

    /** What a proposal that the wallet can show does. */
    static Intent of(ProposalStanding standing) {
        JointDraft draft = standing.proposal().draft();
        return switch (draft.blank()) {
            case CoinTransaction it -> new Coins(it.recipient(), it.amount(), it.memo(), it.validUntil());
            case AssetTransaction it
            when draft.nextPolicy().isPresent() ->
                new Change(draft.nextPolicy().orElseThrow(), Map.of(), it.validUntilMillis());
            case AssetTransaction it ->
                Drafts.payment(it.operations())
                        .<Intent>map(payment -> new Asset(
                                Objects.requireNonNull(Objects.requireNonNull(standing.definitions())
                                        .get(payment.asset())),
                                payment,
                                it.validUntilMillis()))
                        .orElseGet(() -> new Operations(it.operations(), it.validUntilMillis()));
        };
    }
}
