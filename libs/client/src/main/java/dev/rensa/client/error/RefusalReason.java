package dev.rensa.client.error;

import java.util.Arrays;
import java.util.Locale;

/** The problem codes on which programs commonly branch. {@link RefusalException#code()} has every code. */
public enum RefusalReason {
    /** The request has a wrong field or parameter. */
    MALFORMED_REQUEST,
    /** An address is mistyped, or belongs to another network. */
    INVALID_ADDRESS,
    /** The account has too little of the coin or the asset. */
    INSUFFICIENT_FUNDS,
    /** An amount has more decimals than its asset. */
    TOO_MANY_DECIMALS,
    /** The rules of this network have no assets. */
    NO_ASSETS,
    /** No asset has this symbol or id. */
    UNKNOWN_ASSET,
    /** No wallet has this id. */
    UNKNOWN_WALLET,
    /** No payment has this id. */
    UNKNOWN_TRANSFER,
    /** Another asset has this symbol. */
    SYMBOL_TAKEN,
    /** Only the issuer may do this. */
    NOT_ISSUER,
    /** Holders cannot pass this asset on. */
    NOT_TRANSFERABLE,
    /** This asset cannot be frozen or reclaimed. */
    NOT_CONTROLLABLE,
    /** The asset is for members, and the account is none. */
    NOT_MEMBER,
    /** The issuer has frozen an account of this request. */
    ACCOUNT_FROZEN,
    /** The expiry date is in the past. */
    LAST_DAY_PASSED,
    /** The outstanding amount would exceed the asset's cap. */
    CAP_EXCEEDED,
    /** A day can be certified only after its end. */
    DAY_NOT_OVER,
    /** The idempotency key belongs to a different request. */
    IDEMPOTENCY_KEY_REUSED,
    /** Lines of a payout are wrong. */
    INVALID_LINES,
    /** The amount exceeds the policy's limit for one payment. */
    TRANSFER_LIMIT,
    /** The amount exceeds the policy's limit for 24 hours. */
    DAY_LIMIT,
    /** The policy has limits, but none for this asset. */
    ASSET_NOT_ALLOWED,
    /** The policy does not permit this recipient. */
    RECIPIENT_NOT_ALLOWED,
    /** The amount needs an approval, for which this kind of request cannot wait. */
    APPROVAL_NEEDED,
    /** The second person refused the payment, or it was withdrawn. */
    APPROVAL_REFUSED,
    /** The wallet needs an API key. */
    CREDENTIALS_REQUIRED,
    /** The API key or token is not valid. */
    CREDENTIALS_REFUSED,
    /** The key's role does not permit this call. */
    ROLE_MISSING,
    /** The vault is locked. */
    LOCKED,
    /** This network has no faucet. */
    FAUCET_OFF,
    /** A card's code has a wrong length, character or check character. */
    CARD_MISTYPED,
    /** No card has this code. */
    UNKNOWN_CARD,
    /** The card was revoked, or reported lost. */
    CARD_REVOKED,
    /** The amount exceeds the rest of the till's daily limit. */
    TILL_LIMIT,
    /** The order number belongs to a different sale. */
    ORDER_TAKEN,
    /** The sale with this order number was undone, wholly or in part. */
    ORDER_UNDONE,
    /** The sale was cancelled before it arrived. */
    ORDER_CANCELLED,
    /** The ledger has this sale, but a restored wallet cannot show it. Do not charge it again. */
    ORDER_PAID,
    /** A sale of an earlier day has this order number, so no new purchase was paid. */
    ORDER_OF_EARLIER_DAY,
    /** The shop has no sale with this order number. */
    UNKNOWN_ORDER,
    /** The network's rules do not have this operation yet. */
    RULES_TOO_OLD,
    /** The asset has a guardian, and only that account may do this. */
    NOT_GUARDIAN,
    /** A refund names a transaction that is no final redemption of its asset. */
    NOT_A_SALE,
    /** The refunds of a sale would exceed it. */
    REFUND_ABOVE_SALE,
    /** The issuer has refunded the sale to another account than the card's. */
    REFUNDED_ELSEWHERE,
    /** The sale has failed, so there is nothing to undo. */
    SALE_FAILED,
    /** The hold is not open: it was taken, released or never placed. */
    UNKNOWN_HOLD,
    /** The terms of a hold are impossible, as when payer and payee are the same, or both sides of an offer. */
    INVALID_HOLD,
    /** The deadline of a hold has passed. */
    DEADLINE_PASSED,
    /** The deadline of a hold is too far ahead, or after the expiry date of an asset in it. */
    DEADLINE_TOO_FAR,
    /** The account has enough of the asset, but no single lot covers the hold. */
    INSUFFICIENT_LOT,
    /** Only the payee can take a hold. */
    NOT_PAYEE,
    /** The amount exceeds the hold. */
    MORE_THAN_HELD,
    /** The hold has another asset than the take names. */
    OTHER_ASSET,
    /** The hold has a price, so it cannot be taken, but only accepted. */
    HOLD_HAS_PRICE,
    /** A transaction takes only a part of a hold with a price. */
    PARTIAL_EXCHANGE,
    /** Before the deadline, only the payee can release a hold. */
    HOLD_NOT_LATE,
    /** Any other code, also one that is newer than this library. */
    OTHER;

    /** The constant of a code such as {@code account-frozen}. */
    public static RefusalReason of(String code) {
        String name = code.toUpperCase(Locale.ROOT).replace('-', '_');
        return Arrays.stream(values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(OTHER);
    }
}
