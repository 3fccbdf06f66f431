package dev.rensa.wallet.transfer;

import java.io.Serial;

/** A transfer was not accepted, and nothing of it was kept. The message is a sentence for the client. */
public final class TransferRefusedException extends RuntimeException {

    /** The account cannot pay it. */
    public static final String INSUFFICIENT_FUNDS = "insufficient-funds";

    /** The idempotency key belongs to another request. */
    public static final String KEY_REUSED = "idempotency-key-reused";

    /** Too many transfers are under way. */
    public static final String TOO_MANY_OPEN = "too-many-open-transfers";

    /** It is mined, has ended, or is being cancelled. */
    public static final String NOT_CHANGEABLE = "not-changeable";

    /** A replacement must offer more. */
    public static final String FEE_NOT_RAISED = "fee-not-raised";

    /** Another replica holds this account. */
    public static final String HELD_ELSEWHERE = "held-elsewhere";

    /** Its approval was refused before the transfer was accepted. */
    public static final String NOT_APPROVED = "decided";

    /** The wallet is still comparing the account with the chain. */
    public static final String BUSY = "busy";

    @Serial
    private static final long serialVersionUID = 1L;

    private final String code;

    public TransferRefusedException(String code, String message) {
        super(message);
        this.code = code;
    }

    /** The answer depends on transactions that the wallet has not examined yet. */
    public static TransferRefusedException reconciling() {
        return new TransferRefusedException(
                BUSY,
                "the wallet is comparing this account with the chain, which may have paid this request already: "
                        + "repeat the request later");
    }

    /** The problem's code. */
    public String code() {
        return code;
    }
}
