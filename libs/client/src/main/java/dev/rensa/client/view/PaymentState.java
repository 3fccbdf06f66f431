package dev.rensa.client.view;

import java.util.Arrays;
import java.util.Locale;

/** How far a payment has come. */
public enum PaymentState {
    /** The wallet has stored it. */
    REQUESTED,
    /** It has a nonce. */
    RESERVED,
    /** Its transaction exists. */
    SIGNED,
    /** A node has it. */
    SUBMITTED,
    /** A block contains it, which may still be abandoned. */
    MINED,
    /** It is paid. */
    FINAL,
    /** It ended unpaid, because no block can contain it. */
    FAILED,
    /** It ended unpaid, because another transaction used its nonce. */
    REPLACED,
    /** It ended unpaid, because its deadline passed. */
    EXPIRED,
    /** The block of a received payment was abandoned. Another block may contain it later. */
    ORPHANED,
    /** A state that is newer than this library. It counts as neither paid nor ended. */
    UNKNOWN;

    /** The constant of a state such as {@code final}. */
    public static PaymentState of(String code) {
        return Arrays.stream(values())
                .filter(each -> each.code().equals(code))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** The name in the API. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the payment has ended and will never be paid. */
    public boolean isUnpaid() {
        return this == FAILED || this == REPLACED || this == EXPIRED;
    }

    /** Whether it is final or unpaid. */
    public boolean hasEnded() {
        return this == FINAL || isUnpaid();
    }
}
