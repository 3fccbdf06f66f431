package dev.rensa.wallet.problem;

import dev.rensa.service.http.ProblemCode;

/**
 * The wallet's own problem codes with their statuses. The wallet also uses codes of the protocol, such as
 * {@code invalid-address}. Each code needs a Japanese text {@code problem.<code>} in {@code messages/ja.properties}.
 */
public enum WalletProblem implements ProblemCode {
    CARD_MISTYPED(400),
    FAUCET_LIMIT(400),
    INVALID_MNEMONIC(400),
    TOO_MANY_LINES(400),

    CREDENTIALS_REFUSED(401),
    CREDENTIALS_REQUIRED(401),

    KEY_EXPORT_OFF(403),
    KEY_LIMITED(403),
    LOOPBACK_ONLY(403),
    OTHER_PERSON(403),
    OTHER_SHOP(403),
    OTHER_TILL(403),
    ROLE_MISSING(403),
    SAME_PERSON(403),
    WRONG_PASSPHRASE(403),
    WRONG_SECRET(403),

    FAUCET_OFF(404),
    UNKNOWN_ACCOUNT(404),
    UNKNOWN_APPROVAL(404),
    UNKNOWN_CARD(404),
    UNKNOWN_CONTACT(404),
    UNKNOWN_HEIGHT(404),
    UNKNOWN_KEY(404),
    UNKNOWN_ORDER(404),
    UNKNOWN_PAYMENT(404),
    UNKNOWN_PAYOUT(404),
    UNKNOWN_RECOVERY(404),
    UNKNOWN_TRANSFER(404),
    UNKNOWN_WALLET(404),
    UNKNOWN_WEBHOOK(404),

    APPROVAL_EXPIRED(409),
    APPROVAL_OF_ASSETS(409),
    APPROVAL_RESTORED(409),
    CHANGED_MEANWHILE(409),
    CHAIN_CHANGED(409),
    DECIDED(409),
    FIRST_KEY_MUST_BE_ADMIN(409),
    ISSUER_ELSEWHERE(409),
    SHOP_IS_ISSUER(409),
    LAST_ADMIN_KEY(409),
    NAME_TAKEN(409),
    NO_ASSETS(409),

    NOT_A_CUSTOMER(409),
    NO_RECEIPT(409),
    NOT_CHANGEABLE(409),
    ORDER_CANCELLED(409),
    ORDER_OF_EARLIER_DAY(409),
    ORDER_PAID(409),
    ORDER_TAKEN(409),
    ORDER_UNDONE(409),
    OTHER_NETWORK(409),
    PERMITS_EVERYBODY(409),
    RECOVERY_OPEN(409),
    REFERENCE_TAKEN(409),
    RESERVED_NAME(409),
    RULES_TOO_OLD(409),
    SALE_FAILED(409),
    SALE_PENDING(409),
    TOO_MANY_ACCOUNTS(409),
    TOO_MANY_CONTACTS(409),
    TOO_MANY_KEYS(409),
    TOO_MANY_REFUNDS(409),
    REFUNDED_ELSEWHERE(409),
    TOO_MANY_WEBHOOKS(409),
    WALLET_EXISTS(409),
    WALLET_NOT_EMPTY(409),
    WATCH_ONLY(409),

    CARD_REVOKED(410),

    BACKUP_TOO_LARGE(413),

    APPROVAL_NEEDED(422),
    ASSET_NOT_ALLOWED(422),
    BACKUP_DAMAGED(422),
    BACKUP_OF_OTHER_VERSION(422),
    DAY_LIMIT(422),
    FEE_NOT_RAISED(422),
    HOLD_HAS_PRICE(422),
    HOST_NOT_ALLOWED(422),
    IDEMPOTENCY_KEY_REUSED(422),
    INSUFFICIENT_FUNDS(422),
    INVALID_LINES(422),
    NOT_A_SALE(422),
    OTHER_ASSET(422),
    RECIPIENT_NOT_ALLOWED(422),
    REFUND_ABOVE_SALE(422),
    TILL_LIMIT(422),
    TOO_MANY_ROWS(422),
    TRANSFER_LIMIT(422),

    LOCKED(423),

    FAUCET_CLIENT_LIMIT(429),
    FAUCET_RECIPIENT_LIMIT(429),
    TOO_MANY_GUESSES(429),
    TOO_MANY_REQUESTS(429),

    STORAGE_FAILURE(500),
    VAULT_FAILURE(500),

    BOOKS_BEHIND(503),
    BUSY(503),
    HELD_ELSEWHERE(503),
    HISTORY_MISSING(503),
    NO_ANSWER_IN_TIME(503),
    NO_NODE(503),
    RESTORE_UNCONFIRMED(503),
    STANDSTILL(503),
    TOO_MANY_APPROVALS(503),
    TOO_MANY_LISTENERS(503),
    TOO_MANY_OPEN_TRANSFERS(503);

    /** The codes of a policy that can refuse any payment, even an approved one, as the API description lists them. */
    public static final String LIMIT_CODES = "recipient-not-allowed, transfer-limit, day-limit";

    private final int status;

    WalletProblem(int status) {
        this.status = status;
    }

    @Override
    public int status() {
        return status;
    }
}
