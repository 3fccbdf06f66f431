package dev.rensa.wallet.listing;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.transfer.EntryNotice;
import dev.rensa.wallet.transfer.TransferId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds what only this service knows about entries: the requests that caused them, and which issues are earnings. */
public final class EntryOrigins {
    private final Map<TransactionId, TransferIndex.Signed> requests;
    private final Map<Hash, TransactionId> placing;
    private final EarningMarks earnings;

    /**
     * Reads what these entries need.
     *
     * @param placing the transactions that have placed their holds
     */
    public EntryOrigins(
            TransferIndex index,
            PaymentLists payments,
            BlockHash network,
            List<Entry> entries,
            Map<Hash, TransactionId> placing) {
        this.placing = placing;
        List<Posting> postings = entries.stream().map(Entry::posting).toList();
        requests = index.byTransactions(
                network,
                Stream.concat(postings.stream().map(Posting::transaction), placing.values().stream())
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

    /** The payer of a hold sees its end under the hold's note, unless its own request with a reference has ended it. */
    public EntryNotice.@Nullable Request requestOf(Entry entry) {
        Optional<TransferIndex.Signed> cause =
                Optional.ofNullable(entry.posting().transaction()).map(requests::get);
        Optional<TransferIndex.Signed> hold = Optional.ofNullable(
                        entry.posting().hold())
                .map(placing::get)
                .map(requests::get)
                .filter(placed ->
                        placed.wallet().equals(entry.wallet()) && placed.note().reference() != null);
        Optional<TransferIndex.Signed> own =
                cause.filter(signed -> signed.wallet().equals(entry.wallet()));
        if (hold.isEmpty()
                || own.filter(signed -> signed.note().reference() != null).isPresent()) {
            return cause.map(signed -> new EntryNotice.Request(signed.transfer(), signed.wallet(), signed.note()))
                    .orElse(null);
        }
        TransferId transfer = own.map(TransferIndex.Signed::transfer).orElse(null);
        return new EntryNotice.Request(transfer, entry.wallet(), hold.get().note());
    }
}
