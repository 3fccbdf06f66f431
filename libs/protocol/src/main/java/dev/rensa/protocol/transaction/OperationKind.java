package dev.rensa.protocol.transaction;

import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The kinds of {@link AssetOperation}. */
public enum OperationKind {
    DEFINE(1),
    ISSUE(2),
    TRANSFER(3),
    REDEEM(4),
    ADMIT(5),
    FREEZE(6),
    UNFREEZE(7),
    RECLAIM(8),
    HAND_OVER(9),
    CLEAR(10),
    CERTIFY(11),
    REFUND(12),
    REVOKE(13),
    APPOINT(14),
    HOLD(15),
    TAKE(16),
    RELEASE(17);

    private static final List<OperationKind> ALL = List.of(values());

    private final int number;
    private final String code;

    OperationKind(int number) {
        this.number = number;
        this.code = name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static OperationKind ofNumber(int number) {
        if (number < 1 || number > ALL.size()) {
            throw new MalformedException(RejectionReason.MALFORMED, "the kind " + number + " is unknown");
        }
        return ALL.get(number - 1);
    }

    public static Optional<OperationKind> ofCode(String code) {
        return ALL.stream().filter(kind -> kind.code.equals(code)).findFirst();
    }

    /** The first byte of an operation. */
    int number() {
        return number;
    }

    /** The name in APIs and messages, such as {@code hand-over}. */
    public String code() {
        return code;
    }
}
