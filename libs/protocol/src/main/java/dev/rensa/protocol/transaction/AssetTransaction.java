package dev.rensa.protocol.transaction;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A signed list of operations on assets: a transaction of version 2. It moves no coins except its fee, and those of holds. */
public final class AssetTransaction extends Transaction {

    public static final int VERSION = 2;

    /** The first byte if the sender is a joint account. The body is the same. */
    public static final int JOINT_VERSION = 4;

    /** The first byte if that account has changed its policy. */
    public static final int REVISED_VERSION = 6;

    /** The first byte of a change of the policy. Its body has no operations. */
    public static final int CHANGE_VERSION = 7;

    private final AssetBody body;

    AssetTransaction(AssetBody body, byte[] encoded, @Nullable JointTail joint) {
        super(encoded, joint);
        this.body = body;
    }

    public AssetBody body() {
        return body;
    }

    public List<AssetOperation> operations() {
        return body.operations();
    }

    /** The assets that its operations name, each once, in the order of their first mention. */
    public List<AssetId> assets() {
        return operations().stream()
                .flatMap(it -> it.assets().stream())
                .distinct()
                .toList();
    }

    @Override
    public int networkId() {
        return body.networkId();
    }

    @Override
    public PublicKey sender() {
        return body.sender();
    }

    @Override
    public long nonce() {
        return body.nonce();
    }

    @Override
    public Amount fee() {
        return body.fee();
    }

    @Override
    public Amount cost() {
        return body.fee().plus(Amount.ofMon(AssetBody.coinsSpentBy(operations())));
    }

    /** The latest time of a block that may contain it; 0 means always. */
    public long validUntilMillis() {
        return body.validUntilMillis();
    }

    @Override
    public boolean isExpiredAt(long height, long timeMillis) {
        return body.validUntilMillis() != 0 && timeMillis > body.validUntilMillis();
    }

    @Override
    public String deadline() {
        return Instant.ofEpochMilli(body.validUntilMillis()).toString();
    }
}
