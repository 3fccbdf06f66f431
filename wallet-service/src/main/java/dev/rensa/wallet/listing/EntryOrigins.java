package dev.rensa.wallet.listing;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.transfer.EntryNotice;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Adds what only this service knows about entries: the requests that caused them, and which issues are earnings. */
public final class EntryOrigins {
    private final Map<TransactionId, TransferIndex.Signed> requests;
    private final EarningMarks earnings;

    /** Reads what these entries need. */
    public EntryOrigins(TransferIndex index, PaymentLists payments, BlockHash network, List<Entry> entries) {
        List<Posting> postings = entries.stream().map(Entry::posting).toList();
        requests = index.byTransactions(
                network,
                postings.stream()
                        .map(Posting::transaction)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList());
        earnings = new EarningMarks(payments, network, postings);
    }

    /** The entry, as an earning if it is one. */
    public Entry marked(Entry entry) {
        return new Entry(
                entry.id(),
                entry.wallet(),
                entry.account(),
                entry.atMillis(),
                entry.asset(),
                earnings.marked(entry.posting()),
                entry.isFinal());
    }

    public EntryNotice.@Nullable Request requestOf(Entry entry) {
        return Optional.ofNullable(entry.posting().transaction())
                .map(requests::get)
                .map(signed -> new EntryNotice.Request(signed.transfer(), signed.wallet(), signed.note()))
                .orElse(null);
    }
}
