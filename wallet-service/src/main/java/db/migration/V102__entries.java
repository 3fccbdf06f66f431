package db.migration;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.service.database.StatementMigration;
import java.util.List;

/** Lets the books know what is on hold, and announce their entries. The package {@code books} explains the columns. */
public class V102__entries extends StatementMigration {

    @Override
    public Integer getChecksum() {
        return 1;
    }

    @Override
    protected List<String> statements(Sql sql, Dialect dialect) {
        return List.of(
                "ALTER TABLE book_entry ADD COLUMN held BIGINT",
                "ALTER TABLE book_entry ADD COLUMN hold BYTEA",
                "ALTER TABLE book_entry ADD COLUMN event BIGINT",
                "CREATE INDEX book_entry_of_holds ON book_entry (book, place, held) WHERE held IS NOT NULL",
                "CREATE INDEX book_entry_by_hold ON book_entry (hold) WHERE hold IS NOT NULL",
                "CREATE INDEX book_entry_without_held ON book_entry (place) WHERE kind >= 12 AND held IS NULL",
                "CREATE INDEX book_entry_unannounced ON book_entry (place) WHERE event IS NULL",
                "CREATE INDEX book_entry_by_event ON book_entry (event) WHERE event IS NOT NULL",
                "CREATE INDEX book_entry_by_transaction ON book_entry (substr(transaction_id, 1, 4))"
                        + " WHERE transaction_id IS NOT NULL",
                "CREATE INDEX book_entry_by_counterparty ON book_entry (substr(counterparty, 1, 4), place)"
                        + " WHERE counterparty IS NOT NULL",
                "CREATE INDEX book_entry_by_memo ON book_entry (memo, place) WHERE memo <> ''",
                "CREATE INDEX book_entry_by_marked_memo ON book_entry (" + dialect.bytewise("memo")
                        + ") WHERE kind >= 7 AND kind <= 11"
                        + " AND (substr(memo, length(memo) - 32, 1) = ' ' OR memo LIKE '% part % of %')",
                "ALTER TABLE book ADD COLUMN ends_at BIGINT",
                "ALTER TABLE book ADD COLUMN expired BIGINT",
                "ALTER TABLE book ADD COLUMN event BIGINT",
                "ALTER TABLE book ADD COLUMN is_counted INTEGER",
                "CREATE INDEX book_without_end ON book (id) WHERE ends_at IS NULL",
                "CREATE INDEX book_uncounted ON book (ends_at, id) WHERE is_counted IS NULL",
                "CREATE INDEX book_counted ON book (ends_at) WHERE is_counted = 1",
                "CREATE INDEX book_expired ON book (ends_at, id) WHERE event IS NOT NULL",
                "CREATE INDEX book_by_event ON book (event) WHERE event IS NOT NULL",
                "CREATE TABLE book_asset (id BYTEA NOT NULL PRIMARY KEY, definition BYTEA NOT NULL)",
                "CREATE TABLE gone_entry (event BIGINT PRIMARY KEY, reversal BIGINT, book INTEGER NOT NULL, place BIGINT NOT NULL,"
                        + " block BYTEA, at BIGINT NOT NULL, repeats BIGINT NOT NULL, account BYTEA NOT NULL,"
                        + " asset BYTEA NOT NULL, last_day INTEGER NOT NULL, kind INTEGER NOT NULL, amount BIGINT NOT NULL,"
                        + " held BIGINT, counterparty BYTEA, transaction_id BYTEA, memo TEXT NOT NULL, hold BYTEA)",
                "CREATE INDEX gone_entry_by_reversal ON gone_entry (reversal, event)",
                "CREATE INDEX gone_entry_by_book ON gone_entry (book, place)",
                "CREATE INDEX account_opened ON account (opened_height) WHERE opened_height IS NOT NULL",
                "ALTER TABLE book_progress ADD COLUMN holds_height BIGINT",
                "ALTER TABLE book_progress ADD COLUMN lacks_holds INTEGER",
                "ALTER TABLE book_progress ADD COLUMN summed_height BIGINT");
    }
}
