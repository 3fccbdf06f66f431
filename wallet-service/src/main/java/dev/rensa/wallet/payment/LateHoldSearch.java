package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.api.route.HoldApi;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.wallet.node.Holds;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads the ledger's late holds, whoever their payer is. The wallet has no table of holds, so a restore loses none.
 *
 * <p>A node lists all holds by deadline, and two cursors walk along that list:
 *
 * <ol>
 *   <li>The first follows the ledger time, and reads each hold once when it becomes late.
 *   <li>The second reads all late holds again from time to time. It finds those from before the start, and those of
 *       accounts that were imported later. A stranger can leave any number of late holds, so this cursor takes few pages
 *       in a round, and pauses longer after a longer list. The first cursor does not wait for it.
 * </ol>
 *
 * <p>Not thread-safe.
 */
final class LateHoldSearch {

    /** Usually no hold is late, and this page shows that. */
    private static final int FIRST_PAGE = 10;

    private static final int MAX_RECENT_PAGES = 50;
    private static final int MAX_SWEEP_PAGES = 10;

    /** The rounds between two sweeps of a short list. Each page of a longer list adds one. */
    private static final int PAUSE_ROUNDS = 2;

    private static final String START = HoldQuery.fromDeadline(0);

    private final Holds holds;
    private final Cursor recent = new Cursor();
    private final Cursor sweep = new Cursor();
    private int pause;

    LateHoldSearch(Holds holds) {
        this.holds = holds;
        recent.after = HoldQuery.fromDeadline(Long.MAX_VALUE);
    }

    /** Passes pages of late holds to a reader, some of them repeatedly. */
    void round(long ledgerMillis, Consumer<List<HoldTerms>> reader) {
        // A node with a wrong clock, or a restore of the ledger, can leave the cursor ahead of the time.
        recent.after = Collections.min(List.of(recent.after, HoldQuery.fromDeadline(ledgerMillis)));
        var _ = recent.advance(MAX_RECENT_PAGES, reader);
        if (pause > 0) {
            pause--;
        } else if (sweep.advance(MAX_SWEEP_PAGES, reader)) {
            pause = PAUSE_ROUNDS + sweep.pages;
            sweep.after = START;
            sweep.pages = 0;
        }
    }

    private final class Cursor {

        private String after = START;
        private int pages;

        /** Returns whether it has read all late holds. */
        boolean advance(int maxPages, Consumer<List<HoldTerms>> reader) {
            for (int read = 0; read < maxPages; read++) {
                Holds.Page page = holds.page(HoldQuery.ALL, after, read == 0 ? FIRST_PAGE : HoldApi.MAX_HOLDS);
                List<HoldTerms> late = page.holds().stream()
                        .takeWhile(terms -> terms.isLateAt(page.timeMillis()))
                        .toList();
                pages++;
                if (!late.isEmpty()) {
                    reader.accept(late);
                    after = HexFormat.of().formatHex(HoldQuery.ALL.position(late.getLast()));
                }
                if (page.next() == null || late.size() < page.holds().size()) {
                    return true;
                }
            }
            return false;
        }
    }
}
