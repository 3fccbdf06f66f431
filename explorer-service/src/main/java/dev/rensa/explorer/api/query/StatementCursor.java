package dev.rensa.explorer.api.query;

/**
 * Where a page of a statement begins. The index has balances only between blocks, and one block can give more rows than
 * a page has. So a page is computed from the end of a block, and skips the rows that earlier pages had.
 *
 * @param height the last block whose rows were all listed; −1 before the genesis
 * @param skipped number of listed rows after that block
 */
record StatementCursor(long height, long skipped) {

    /** The API's cursors are numbers of up to 18 digits. The last eleven are for the height. */
    private static final long HEIGHTS = 100_000_000_000L;

    static StatementCursor parse(String text) {
        long number = Inputs.height(text);
        return number < HEIGHTS
                ? new StatementCursor(number, 0)
                : new StatementCursor(number % HEIGHTS - 1, number / HEIGHTS);
    }

    String toText() {
        return Long.toString(skipped == 0 ? height : skipped * HEIGHTS + height + 1);
    }
}
