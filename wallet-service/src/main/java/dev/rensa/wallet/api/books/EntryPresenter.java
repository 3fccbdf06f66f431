package dev.rensa.wallet.api.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.transfer.EntryNotice;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts entries to JSON and CSV. */
@Singleton
public final class EntryPresenter {

    static final List<String> COLUMNS = List.of(
            "id",
            "time",
            "wallet",
            "account",
            "address",
            "kind",
            "symbol",
            "amount",
            "held_amount",
            "net_amount",
            "memo",
            "counterparty",
            "last_day",
            "height",
            "transaction",
            "hold",
            "shown_as",
            "shown_memo",
            "final",
            "transfer",
            "reference");

    private final Presenter presenter;

    public EntryPresenter(Presenter presenter) {
        this.presenter = presenter;
    }

    /** The entry of an event. A reversal has the opposite quantities, so that a listener only has to add. */
    public EntryViews.EntryView of(EntryNotice notice) {
        return view(notice.entry(), notice.request(), notice.name(), notice.isReversal());
    }

    EntryViews.EntryView of(Entry entry, EntryNotice.@Nullable Request request) {
        return view(entry, request, entry.id(), false);
    }

    void write(CsvTable table, Entry entry, EntryNotice.@Nullable Request request, ZoneId zone) throws IOException {
        EntryViews.EntryView view = of(entry, request);
        Posting posting = entry.posting();
        int decimals = decimals(entry);
        table.text(view.id()).time(view.atMillis(), zone).text(view.walletId()).number((long) view.account());
        table.text(view.address()).text(view.kind()).text(view.symbol());
        table.amount(posting.amount(), decimals)
                .amount(posting.held(), decimals)
                .amount(posting.amount() + posting.held(), decimals);
        table.text(view.memo()).text(view.counterparty()).text(view.lastDay()).number(view.height());
        table.text(view.transactionId()).text(view.hold()).text(view.shownAs()).text(view.shownMemo());
        table.text(Boolean.toString(view.isFinal()))
                .text(view.transferId())
                .text(view.reference())
                .endRow();
    }

    private EntryViews.EntryView view(
            Entry entry, EntryNotice.@Nullable Request request, String id, boolean isReversal) {
        Posting posting = entry.posting();
        AssetDefinition asset = entry.asset();
        PublicKey other = posting.counterparty();
        TransactionId transaction = posting.transaction();
        Hash hold = posting.hold();
        OperationLabel label = posting.label();
        RequestNote note = request == null ? RequestNote.NONE : request.note();
        TransferId transfer = request == null ? null : request.transfer();
        int sign = isReversal ? -1 : 1;
        int decimals = decimals(entry);
        return new EntryViews.EntryView(
                id,
                isReversal ? entry.id() : null,
                entry.wallet().value(),
                entry.account(),
                presenter.address(posting.book().account()),
                entry.atMillis(),
                posting.kind().code(),
                asset == null ? null : asset.id().toHex(),
                asset == null ? presenter.coinSymbol() : asset.symbol(),
                CsvTable.decimal(sign * posting.amount(), decimals),
                CsvTable.decimal(sign * posting.held(), decimals),
                CsvTable.decimal(sign * (posting.amount() + posting.held()), decimals),
                other == null ? null : presenter.address(other),
                posting.memo(),
                posting.book().lastDay().toText(),
                Entry.heightOf(posting),
                transaction == null ? null : transaction.toHex(),
                hold == null ? null : hold.toHex(),
                label.name(),
                label.memo(),
                entry.isFinal(),
                transfer == null ? null : transfer.value(),
                note.reference(),
                note.metadataIfAny(),
                note.traceId());
    }

    private static int decimals(Entry entry) {
        AssetDefinition asset = entry.asset();
        return asset == null ? Amount.COIN_DECIMALS : asset.decimals();
    }
}
