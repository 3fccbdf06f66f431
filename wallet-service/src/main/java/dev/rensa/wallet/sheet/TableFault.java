package dev.rensa.wallet.sheet;

import java.util.List;
import java.util.stream.Stream;

/**
 * Why a table or a row cannot be read. The page has its own words for each kind, in the reader's language.
 *
 * @param values what those words quote
 */
public record TableFault(Kind kind, String message, List<String> values) {

    public enum Kind {
        NO_AMOUNT_COLUMN,
        COLUMN_TWICE,
        ROW_ABOVE_HEADINGS,
        QUOTES,
        CELLS,
        ERROR_VALUE,
        NO_RECIPIENT,
        NO_AMOUNT,
        TWO_AMOUNTS,
        WRONG_NUMBER,
        AMBIGUOUS_NUMBER,
        FRACTION_OF_UNIT,
        TOO_MANY_DECIMALS,
        UNIT,
        NO_UNIT,
        NO_FEE_UNIT,
        FEE_OF_ASSET,
        WRONG_DAY,
        AMBIGUOUS_DAY,
        LONG_MEMO,
        WRONG_TOTAL,
        /** The page shows the message. */
        OTHER;

        public TableFault fault(String message, Object... values) {
            return new TableFault(
                    this, message, Stream.of(values).map(String::valueOf).toList());
        }

        public SheetException refusal(String message, Object... values) {
            return new SheetException(fault(message, values));
        }
    }

    /** The same fault in the column with this heading. */
    public TableFault under(String heading) {
        return new TableFault(kind, "in the column `" + heading + "`, " + message, values);
    }
}
