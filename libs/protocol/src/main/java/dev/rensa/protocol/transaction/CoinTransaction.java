package dev.rensa.protocol.transaction;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import org.jspecify.annotations.Nullable;

/**
 * A signed transfer of coins: a transaction of version 1.
 *
 * <pre>
 * offset 0    1           5        37      45         77       85    93           101          103
 *        u8   u32         32       u64     32         u64      u64   u64          u16          memo  64
 *        ver  networkId   sender   nonce   recipient  amount   fee   validUntil   memoLength         signature
 * </pre>
 */
public final class CoinTransaction extends Transaction {

    public static final int VERSION = 1;

    /** The first byte if the sender is a joint account. The body is the same. */
    public static final int JOINT_VERSION = 3;

    /** The first byte if that account has changed its policy. */
    public static final int REVISED_VERSION = 5;

    /** Bytes without memo, and with a single signature. */
    public static final int MIN_BYTES = 167;

    /** Bytes with the longest memo, and with a single signature. */
    public static final int MAX_BYTES = MIN_BYTES + Memo.MAX_BYTES;

    private final TransferBody body;

    CoinTransaction(TransferBody body, byte[] encoded, @Nullable JointTail joint) {
        super(encoded, joint);
        this.body = body;
    }

    public TransferBody body() {
        return body;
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

    public PublicKey recipient() {
        return body.recipient();
    }

    public Amount amount() {
        return body.amount();
    }

    @Override
    public Amount fee() {
        return body.fee();
    }

    @Override
    public Amount cost() {
        return body.amount().plus(body.fee());
    }

    /** Last height at which it may be mined; 0 means always. */
    public long validUntil() {
        return body.validUntil();
    }

    public String memo() {
        return body.memo();
    }

    @Override
    public boolean isExpiredAt(long height, long timeMillis) {
        return body.validUntil() != 0 && height > body.validUntil();
    }

    @Override
    public String deadline() {
        return "height " + body.validUntil();
    }
}
