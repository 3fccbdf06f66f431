package dev.rensa.wallet.books;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.EntryNotice;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.TransferFeed;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Derives the events of entries from the books. */
public final class EntryEvents {

    /** A filter by wallet reads the events of all wallets in parts of this size. */
    private static final int WINDOW = 1_000;

    private EntryEvents() {}

    /** The first wanted events above one number and up to another, unsorted. There can be more than the limit. */
    public static List<EntryNotice> between(Sql sql, long above, long upTo, TransferFeed.Filter filter, int limit)
            throws SQLException {
        List<EntryNotice> found = new ArrayList<>();
        boolean wantsFinal = filter.types().contains(NoticeType.ENTRY_FINAL);
        boolean wantsReversed = filter.types().contains(NoticeType.ENTRY_REVERSED);
        Optional<BlockHash> network = filter.transfer() == null && (wantsFinal || wantsReversed)
                ? sql.first("SELECT network FROM book_progress", row -> BlockHash.of(row.getBytes(1)))
                : Optional.empty();
        long window = limit;
        for (long read = above; network.isPresent() && read < upTo && found.size() < limit; window = WINDOW) {
            long end = Math.min(read + window, upTo);
            List<EntryNotice> some = new ArrayList<>();
            if (wantsFinal) {
                for (String select :
                        List.of(StoredEntry.OF_BLOCKS + "e.", StoredEntry.OF_EXPIRIES + "b.", StoredEntry.GONE)) {
                    some.addAll(notices(sql, network.get(), select + "event BETWEEN ? AND ?", read, end, false));
                }
            }
            if (wantsReversed) {
                some.addAll(
                        notices(sql, network.get(), StoredEntry.GONE + "reversal BETWEEN ? AND ?", read, end, true));
            }
            some.stream()
                    .filter(notice -> filter.wallet() == null
                            || filter.wallet().equals(notice.entry().wallet()))
                    .forEach(found::add);
            read = end;
        }
        return found;
    }

    /** The {@link Notice#stamp} of an event; 0 if it announces no entry. */
    public static long stamp(Sql sql, long number) throws SQLException {
        for (String column : List.of(
                StoredEntry.OF_BLOCKS + "e.event",
                StoredEntry.OF_EXPIRIES + "b.event",
                StoredEntry.GONE + "event",
                StoredEntry.GONE + "reversal")) {
            Optional<StoredEntry> entry = sql.first(column + " = ?", StoredEntry::read, number);
            if (entry.isPresent()) {
                return EntryNotice.stamp(entry.get().id(), entry.get().atMillis());
            }
        }
        return 0;
    }

    private static List<EntryNotice> notices(
            Sql sql, BlockHash network, String query, long above, long upTo, boolean areReversals) throws SQLException {
        List<StoredEntry> stored = sql.queryWithFreshPlan(query, StoredEntry::read, above + 1, upTo);
        EntryOwners owners = new EntryOwners(sql, stored);
        return stored.stream()
                .flatMap(each -> owners.of(each, true).stream()
                        .map(entry -> new EntryNotice(
                                Objects.requireNonNull(areReversals ? each.reversal() : each.event()),
                                network,
                                entry,
                                null,
                                areReversals)))
                .toList();
    }
}
