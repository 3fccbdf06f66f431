package dev.rensa.wallet.asset;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memo of a redemption that is one of several transactions of a sale. The ledger has these texts, so their form must
 * never change. An order number has no space.
 *
 * @param number counted from 1
 * @param total what the whole sale spends, in the smallest unit
 */
public record PartMemo(String order, int number, long total) {

    private static final Pattern FORM = Pattern.compile("(\\S+) part ([1-9]\\d*) of ([1-9]\\d*)");

    public static Optional<PartMemo> parse(String memo) {
        Matcher found = FORM.matcher(memo);
        if (!found.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new PartMemo(found.group(1), Integer.parseInt(found.group(2)), Long.parseLong(found.group(3))));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    public String text() {
        return order + " part " + number + " of " + total;
    }

    /** The idempotency key of this part, from that of the whole request. */
    public String key(String whole) {
        return number == 1 ? whole : whole + " " + number;
    }
}
