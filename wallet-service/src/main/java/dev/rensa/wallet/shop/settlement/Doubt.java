package dev.rensa.wallet.shop.settlement;

import java.util.Locale;

/** Why a shop should ask the issuer about a refund. */
public enum Doubt {
    /** The wallet knows no earlier sale of this shop and asset with that id. */
    UNKNOWN_SALE,
    /** Together with the earlier refunds of its sale, it returns more than was spent. */
    ABOVE_SALE,
    /** It goes to an account that did not pay the sale. */
    OTHER_ACCOUNT,
    /** The wallet could not read all earlier refunds of its sale. */
    UNCHECKED;

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
