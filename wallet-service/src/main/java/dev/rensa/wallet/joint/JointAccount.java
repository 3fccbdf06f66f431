package dev.rensa.wallet.joint;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A joint account as one wallet knows it.
 *
 * @param ownKey the wallet's signer key, which need not be in the policy
 * @param names the member's own names for keys
 * @param firstPolicy the policy whose hash the account is; null if it was added after a change, by its address
 */
public record JointAccount(
        WalletId wallet,
        BlockHash network,
        PublicKey key,
        String name,
        SignerKey ownKey,
        Map<SignerKey, String> names,
        @Nullable JointPolicy firstPolicy,
        long createdAtMillis,
        Claim claim,
        Coverage coverage) {

    /**
     * What a node says about the account.
     *
     * @param height at which a node first reported this nonce
     * @param balance in mon
     */
    public record Claim(long nextNonce, long height, long balance, PolicyRevision policy) {}

    /**
     * The consecutive blocks that the wallet has searched for the account's transactions.
     *
     * @param lacksOlder whether no node had the block below {@code from}
     */
    public record Coverage(long from, FollowedBlock tip, boolean lacksOlder) {

        /** No block yet. */
        static Coverage after(FollowedBlock tip) {
            return new Coverage(tip.height() + 1, tip, false);
        }

        boolean isComplete() {
            return from <= 1;
        }
    }

    /** The key of its rows. */
    String id() {
        return idOf(wallet, network, key);
    }

    static String idOf(WalletId wallet, BlockHash network, PublicKey key) {
        String text = wallet.value() + "\n" + network.toHex() + "\n" + key.toHex();
        return HexFormat.of().formatHex(Sha256.hash(text.getBytes(StandardCharsets.UTF_8)), 0, 16);
    }
}
