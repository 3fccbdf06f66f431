package dev.rensa.protocol.verdict;

import static dev.rensa.protocol.verdict.Fault.OURS;
import static dev.rensa.protocol.verdict.Fault.SENDER;
import static dev.rensa.protocol.verdict.Fault.TOO_EARLY;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Why something was not accepted. API, logs, metrics and the peer protocol share these codes. On the wire a reason is
 * its {@link #number()}; numbers are never reused.
 */
public enum RejectionReason {
    // Form: checks that need no state.
    MALFORMED(1, SENDER),
    TRAILING_BYTES(2, SENDER),
    SIZE_LIMIT(3, SENDER),
    UNKNOWN_VERSION(4, SENDER),
    NOT_CANONICAL(5, SENDER),

    // Transactions.
    WRONG_NETWORK(20, SENDER),
    INVALID_ADDRESS(21, SENDER),
    AMOUNT_NOT_POSITIVE(22, SENDER),
    AMOUNT_OUT_OF_RANGE(23, SENDER),
    MEMO_TOO_LONG(24, SENDER),
    MEMO_NOT_UTF8(25, SENDER),
    INVALID_SIGNATURE(26, SENDER),
    FEE_BELOW_MINIMUM(27, SENDER),
    NONCE_TOO_LOW(28, SENDER),
    NONCE_GAP(29, TOO_EARLY),
    INSUFFICIENT_FUNDS(30, SENDER),
    EXPIRED(31, SENDER),

    // Assets.
    UNKNOWN_SENDER(32, SENDER),
    INVALID_DEFINITION(33, SENDER),
    TOO_MANY_DECIMALS(34, SENDER),
    SYMBOL_TAKEN(35, SENDER),
    UNKNOWN_ASSET(36, SENDER),
    NOT_ISSUER(37, SENDER),
    NOT_TRANSFERABLE(38, SENDER),
    NOT_CONTROLLABLE(39, SENDER),
    NOT_MEMBER(40, SENDER),
    ACCOUNT_FROZEN(41, SENDER),
    LAST_DAY_PASSED(42, SENDER),
    LAST_DAY_TOO_FAR(43, SENDER),
    INSUFFICIENT_LOT(44, SENDER),
    CAP_EXCEEDED(45, SENDER),
    TOTAL_OVERFLOW(46, SENDER),
    DAY_NOT_OVER(47, SENDER),
    WRONG_TOTALS(48, SENDER),
    NOT_GUARDIAN(49, SENDER),
    REFUND_TOO_LARGE(56, SENDER),

    // Holds.
    INVALID_HOLD(62, SENDER),
    MORE_THAN_HELD(63, SENDER),
    PARTIAL_EXCHANGE(64, SENDER),
    UNKNOWN_HOLD(65, SENDER),
    HOLD_EXISTS(66, SENDER),
    DEADLINE_PASSED(67, SENDER),
    DEADLINE_TOO_FAR(68, SENDER),
    NOT_PAYEE(69, SENDER),
    HOLD_NOT_LATE(70, SENDER),

    // Joint accounts.
    INVALID_POLICY(60, SENDER),
    WRONG_SIGNERS(61, SENDER),
    WRONG_POLICY(71, SENDER),

    // Mempool: our own limits.
    ALREADY_KNOWN(50, OURS),
    NONCE_TOO_FAR_AHEAD(51, OURS),
    REPLACEMENT_FEE_TOO_LOW(52, OURS),
    SENDER_LIMIT(53, OURS),
    MEMPOOL_FULL(54, OURS),
    REPLACED(55, OURS),
    QUEUE_FULL(57, OURS),

    // Block headers.
    UNKNOWN_PARENT(80, TOO_EARLY),
    WRONG_HEIGHT(81, SENDER),
    WRONG_TARGET(82, SENDER),
    INSUFFICIENT_WORK(83, SENDER),
    TIMESTAMP_TOO_OLD(84, SENDER),
    TIMESTAMP_TOO_NEW(85, TOO_EARLY),
    WRONG_STATE_ROOT(86, SENDER),
    INVALID_MINER(87, SENDER),

    // Block bodies.
    WRONG_TRANSACTIONS_ROOT(100, SENDER),
    BLOCK_TOO_LARGE(101, SENDER),
    DUPLICATE_TRANSACTION(102, SENDER),
    INVALID_TRANSACTION(103, SENDER),
    INVALID_ANCESTOR(104, SENDER),
    MONEY_OVERFLOW(105, SENDER),

    // Fork choice.
    REORGANISATION_TOO_DEEP(120, OURS),

    // Quorum networks.
    NOT_FINAL(130, TOO_EARLY),
    INVALID_CERTIFICATE(131, SENDER),
    CONTRADICTS_FINAL_BLOCK(132, OURS),

    // Peers.
    WRONG_GENESIS(140, SENDER),
    PROTOCOL_VERSION_MISMATCH(141, SENDER),
    SELF_CONNECTION(142, OURS),
    ALREADY_CONNECTED(143, OURS),
    INVALID_NODE_KEY_PROOF(144, SENDER),
    TOO_MANY_PEERS(145, OURS),
    BANNED(146, OURS),
    UNEXPECTED_MESSAGE(147, SENDER),
    UNREACHABLE(148, OURS),
    TIMED_OUT(149, SENDER),
    NODE_KEY_NOT_ALLOWED(150, OURS),
    SHUTTING_DOWN(151, OURS),
    TLS_FAILED(152, OURS),
    CUT_BY_LAB(153, OURS),

    // Requests over HTTP.
    MALFORMED_REQUEST(170, SENDER),
    BODY_TOO_LARGE(171, SENDER),
    NOT_FOUND(172, SENDER),
    ADMIN_KEY_REQUIRED(173, SENDER),
    NOT_MINING_MODE(174, OURS),
    FOREIGN_ORIGIN(175, SENDER),
    BELOW_SNAPSHOT_BASE(176, OURS),
    LAB_OFF(177, OURS),
    NOT_A_VALIDATOR(178, OURS),
    BALLOT_OPEN(179, OURS),
    UNSAFE_CHANGE(180, OURS),
    ARMED_BY_SETTING(185, OURS),
    SITUATION_CHANGED(186, OURS),

    // Local failures.
    NOT_READY(190, OURS),
    STORAGE_FAILURE(191, OURS),
    INTERNAL_ERROR(192, OURS);

    private static final Map<Integer, RejectionReason> BY_NUMBER =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(r -> r.number, Function.identity()));

    private final int number;
    private final Fault fault;
    private final String code;

    RejectionReason(int number, Fault fault) {
        this.number = number;
        this.fault = fault;
        this.code = name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The reason with this number on the wire, empty for one of a newer version. */
    public static Optional<RejectionReason> ofNumber(int number) {
        return Optional.ofNullable(BY_NUMBER.get(number));
    }

    /** Stable number on the wire, 1 to 255. */
    public int number() {
        return number;
    }

    /** The responsible party. */
    public Fault fault() {
        return fault;
    }

    /** The name in API, logs and metrics: lower case with hyphens, for example {@code nonce-too-low}. */
    public String code() {
        return code;
    }
}
