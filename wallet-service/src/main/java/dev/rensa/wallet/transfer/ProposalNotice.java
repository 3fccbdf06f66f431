package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.wallet.key.WalletId;
import org.jspecify.annotations.Nullable;

/** The event of a step of a joint account's proposal. */
public record ProposalNotice(long sequence, Step step) implements Notice {

    /**
     * What has happened.
     *
     * @param name the id of the event
     * @param state of the proposal after the step
     * @param signer the key that has signed or declined
     * @param endedBy the transaction that has ended the proposal, if the wallet knows one
     */
    public record Step(
            NoticeType type,
            long atMillis,
            String name,
            WalletId wallet,
            BlockHash network,
            PublicKey account,
            Hash digest,
            long nonce,
            String state,
            @Nullable SignerKey signer,
            @Nullable TransactionId endedBy) {}

    @Override
    public NoticeType type() {
        return step.type();
    }

    @Override
    public long atMillis() {
        return step.atMillis();
    }

    @Override
    public String name() {
        return step.name();
    }
}
