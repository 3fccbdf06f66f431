package dev.rensa.wallet.transfer.step;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;

/** The steps of a transfer that the wallet looks up again. Their prefixes are a storage format, and never change. */
public enum StepKind {
    /** A block has the transfer. */
    MINED("mined at height "),
    /** A transaction that the database had forgotten pays it. */
    RECOGNISED("recognised as "),
    /** A transaction that the database had forgotten has ended it unpaid. */
    FOUND_ENDED("found ended by "),
    /** It was open in a restored backup. */
    RESTORED("restored from a backup"),
    /** The wallet cancels a lost transfer. The detail is the obstacle. */
    GIVEN_UP("it cannot be paid again, because "),
    CANCELLED_BY_CLIENT("to be cancelled by ");

    private static final String SIGNED_AS = ", signed as ";

    private final String prefix;

    StepKind(String prefix) {
        this.prefix = prefix;
    }

    /** The text to store. The detail is for people, and may change. */
    public String cause(String detail) {
        return prefix + detail;
    }

    public boolean matches(String cause) {
        return cause.startsWith(prefix);
    }

    /** The detail of a cause of this kind, without the transaction that the step has signed. */
    public String detailOf(String cause) {
        return cause.substring(prefix.length()).replaceFirst(SIGNED_AS + "\\w+$", "");
    }

    /** Adds the replacement that a step has signed. */
    public static String withReplacement(String cause, TransactionId signed) {
        return cause + SIGNED_AS + signed;
    }

    /** The cause of {@link #MINED}. More words may follow it. */
    public static String minedIn(long height, BlockHash block) {
        return MINED.cause(height + " in block " + block);
    }

    /** The height in a cause of {@link #MINED}. */
    public static long minedHeight(String cause) {
        String detail = MINED.detailOf(cause);
        return Long.parseLong(detail.substring(0, detail.indexOf(' ')));
    }
}
