package dev.rensa.service.http;

import dev.rensa.protocol.verdict.RejectionReason;

/** The only mapping from rejection reasons to HTTP statuses. */
public final class RejectionStatus {

    private RejectionStatus() {}

    public static int of(RejectionReason reason) {
        return switch (reason) {
            case MALFORMED,
                    TRAILING_BYTES,
                    UNKNOWN_VERSION,
                    NOT_CANONICAL,
                    INVALID_ADDRESS,
                    AMOUNT_NOT_POSITIVE,
                    AMOUNT_OUT_OF_RANGE,
                    MEMO_TOO_LONG,
                    MEMO_NOT_UTF8,
                    INVALID_DEFINITION,
                    INVALID_HOLD,
                    INVALID_POLICY,
                    WRONG_SIGNERS,
                    TOO_MANY_DECIMALS,
                    MALFORMED_REQUEST -> 400;
            case ADMIN_KEY_REQUIRED, FOREIGN_ORIGIN, NODE_KEY_NOT_ALLOWED, BANNED -> 403;
            // A block that exists, but whose body this node never had.
            case NOT_FOUND, BELOW_SNAPSHOT_BASE -> 404;
            // The request conflicts with the current state. The sender should read the state again.
            case NONCE_TOO_LOW,
                    NONCE_GAP,
                    ALREADY_KNOWN,
                    REPLACEMENT_FEE_TOO_LOW,
                    REPLACED,
                    NOT_MINING_MODE,
                    LAB_OFF,
                    NOT_A_VALIDATOR,
                    BALLOT_OPEN,
                    ARMED_BY_SETTING,
                    SITUATION_CHANGED,
                    UNSAFE_CHANGE -> 409;
            case SIZE_LIMIT, BODY_TOO_LARGE -> 413;
            // Well-formed, but breaks a rule of the network.
            case WRONG_NETWORK,
                    INVALID_SIGNATURE,
                    FEE_BELOW_MINIMUM,
                    INSUFFICIENT_FUNDS,
                    EXPIRED,
                    UNKNOWN_SENDER,
                    SYMBOL_TAKEN,
                    UNKNOWN_ASSET,
                    NOT_ISSUER,
                    NOT_TRANSFERABLE,
                    NOT_CONTROLLABLE,
                    NOT_MEMBER,
                    ACCOUNT_FROZEN,
                    LAST_DAY_PASSED,
                    LAST_DAY_TOO_FAR,
                    INSUFFICIENT_LOT,
                    CAP_EXCEEDED,
                    TOTAL_OVERFLOW,
                    DAY_NOT_OVER,
                    WRONG_TOTALS,
                    NOT_GUARDIAN,
                    REFUND_TOO_LARGE,
                    MORE_THAN_HELD,
                    PARTIAL_EXCHANGE,
                    UNKNOWN_HOLD,
                    HOLD_EXISTS,
                    DEADLINE_PASSED,
                    DEADLINE_TOO_FAR,
                    NOT_PAYEE,
                    HOLD_NOT_LATE,
                    WRONG_POLICY,
                    UNKNOWN_PARENT,
                    WRONG_HEIGHT,
                    WRONG_TARGET,
                    INSUFFICIENT_WORK,
                    TIMESTAMP_TOO_OLD,
                    TIMESTAMP_TOO_NEW,
                    WRONG_STATE_ROOT,
                    INVALID_MINER,
                    WRONG_TRANSACTIONS_ROOT,
                    BLOCK_TOO_LARGE,
                    DUPLICATE_TRANSACTION,
                    INVALID_TRANSACTION,
                    INVALID_ANCESTOR,
                    MONEY_OVERFLOW,
                    REORGANISATION_TOO_DEEP,
                    NOT_FINAL,
                    INVALID_CERTIFICATE,
                    CONTRADICTS_FINAL_BLOCK,
                    WRONG_GENESIS,
                    PROTOCOL_VERSION_MISMATCH,
                    SELF_CONNECTION,
                    ALREADY_CONNECTED,
                    INVALID_NODE_KEY_PROOF,
                    UNEXPECTED_MESSAGE -> 422;
            // The sender reached a limit of this node, and should retry later or send less.
            case NONCE_TOO_FAR_AHEAD, SENDER_LIMIT -> 429;
            case INTERNAL_ERROR -> 500;
            case MEMPOOL_FULL,
                    QUEUE_FULL,
                    TOO_MANY_PEERS,
                    UNREACHABLE,
                    TIMED_OUT,
                    SHUTTING_DOWN,
                    TLS_FAILED,
                    CUT_BY_LAB,
                    NOT_READY,
                    STORAGE_FAILURE -> 503;
        };
    }
}
