package dev.rensa.wallet.transfer;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.wallet.key.WalletId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The wallet's event log in commit order. A {@link Notice} is one event. Once a sequence number is visible, no lower
 * number appears, even with several writers. Every method throws {@link DatabaseException} when the storage fails.
 */
public interface TransferFeed {

    /** Maximum number of events scanned per page, so that a filter without matches cannot delay others. */
    long MAX_SPAN = 10_000;

    /**
     * An event filter.
     *
     * @param wallet null for all wallets
     * @param transfer null for all transfers
     * @param types an empty set selects sent and received coin payments, or all events of {@code transfer} if given
     */
    record Filter(@Nullable WalletId wallet, @Nullable TransferId transfer, Set<NoticeType> types) {

        public static final Filter ALL = new Filter(null, null, Set.of());

        public Filter {
            types = Set.copyOf(types);
        }

        public boolean wantsEntries() {
            return types.contains(NoticeType.ENTRY_FINAL) || types.contains(NoticeType.ENTRY_REVERSED);
        }

        public boolean wantsProposals() {
            return types.stream().anyMatch(type -> type.subject().equals("proposal"));
        }
    }

    /**
     * A page.
     *
     * @param upTo sequence number up to which events were scanned
     */
    record Page(List<Notice> notices, long upTo) {}

    /** The sequence number of the last event; 0 before the first event. */
    long last();

    /** The number of the last event up to a number that announces neither an entry nor a proposal; 0 if there is none. */
    long lastBesideEntries(long sequence);

    /** The epoch of the log. It changes when a backup is restored, because sequence numbers are then reused. */
    long epoch();

    /** The {@link Notice#stamp} of an event, which is its time unless it announces an entry; 0 if there is no event of this number. */
    long timeOf(long sequence);

    /**
     * Returns the matching events after a sequence number.
     *
     * @param limit 1 to 1,000
     */
    Page after(long sequence, Filter filter, int limit);
}
