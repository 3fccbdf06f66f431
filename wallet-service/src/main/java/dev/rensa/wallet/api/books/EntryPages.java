package dev.rensa.wallet.api.books;

import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.books.EntryFilter;
import dev.rensa.wallet.books.EntryLists;
import dev.rensa.wallet.books.EntryPage;
import dev.rensa.wallet.books.EntryPosition;
import dev.rensa.wallet.books.HoldSteps;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.EntryOrigins;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.listing.TransferIndex;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.EntryNotice;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the lists of entries for the caller of a request. */
@Singleton
public final class EntryPages {

    /** A reference can name all lines of a payout. */
    private static final int MAX_REQUESTS_PER_REFERENCE = 10_000;

    private static final int CSV_PAGE = 1_000;

    private final EntryLists lists;
    private final EntryPresenter presenter;
    private final AssetLookup assets;
    private final TransferIndex transfers;
    private final PaymentLists payments;
    private final HoldSteps holds;
    private final Nodes nodes;

    /**
     * A list.
     *
     * @param reference that its entries must show. The filter only narrows them down to some transactions
     * @param scope the wallets whose requests the caller may see
     * @param isOfOneWallet whether the list must wait for the past of its accounts
     */
    record Listing(EntryFilter filter, @Nullable String reference, WalletScope scope, boolean isOfOneWallet) {}

    EntryPages(
            EntryLists lists,
            EntryPresenter presenter,
            AssetLookup assets,
            TransferIndex transfers,
            PaymentLists payments,
            HoldSteps holds,
            Nodes nodes) {
        this.holds = holds;
        this.lists = lists;
        this.presenter = presenter;
        this.assets = assets;
        this.transfers = transfers;
        this.payments = payments;
        this.nodes = nodes;
    }

    /** The list of one wallet, or of all that the scope permits. */
    Listing listing(WalletScope scope, @Nullable Wallet wallet, @Nullable Integer account, EntryQuery query) {
        Network network = nodes.requireNetwork();
        EntryFilter filter = new EntryFilter(
                wallet == null ? scope.sorted().stream().map(WalletId::new).toList() : List.of(wallet.id()),
                wallet == null || account == null
                        ? null
                        : WalletLookup.account(wallet, account).index(),
                query.asset() == null ? AssetChoice.EVERYTHING : assets.choice(query.asset()),
                query.kind() == null ? null : EntryKind.valueOf(query.kind().toUpperCase(Locale.ROOT)),
                query.memo(),
                query.counterparty() == null
                        ? null
                        : RequestReader.address(query.counterparty(), "counterparty", network.addressPrefix()),
                transactions(network, scope, query),
                query.period());
        return new Listing(filter, query.reference(), scope, wallet != null);
    }

    EntryViews.EntryPageView page(Listing listing, @Nullable String after, int limit) {
        EntryPosition position = after == null
                ? null
                : EntryPosition.parse(after)
                        .orElseThrow(() -> ProblemException.malformed("`after` must be `next` of the previous page"));
        EntryPage page =
                BookQuestions.ask(() -> lists.page(listing.filter(), position, limit, !listing.isOfOneWallet()));
        EntryOrigins origins = origins(page);
        EntryPosition next = page.next();
        List<Entry> shown = shown(listing, origins, page);
        // The ledger does not show the reference of a payment that the database has lost.
        boolean mayBePaid = listing.reference() != null
                && after == null
                && shown.isEmpty()
                && payments.lacksTransfers(nodes.requireNetwork().hash());
        return new EntryViews.EntryPageView(
                shown.stream()
                        .map(entry -> presenter.of(origins.marked(entry), request(listing, origins, entry)))
                        .toList(),
                page.isSettled(),
                page.isComplete() ? null : true,
                page.openedHeight(),
                next == null ? null : next.toText(),
                mayBePaid ? true : null);
    }

    /** A table cannot say that it lacks accounts, so it waits for all of them. */
    Response table(Listing listing) {
        EntryPage first = BookQuestions.ask(() -> lists.page(listing.filter(), null, CSV_PAGE, false));
        StreamingOutput body = out -> {
            CsvTable table = new CsvTable(out, EntryPresenter.COLUMNS.toArray(String[]::new));
            for (EntryPage page = first; page != null; page = following(listing, page)) {
                EntryOrigins origins = origins(page);
                for (Entry entry : shown(listing, origins, page)) {
                    presenter.write(
                            table,
                            origins.marked(entry),
                            request(listing, origins, entry),
                            listing.filter().period().zone());
                }
            }
            table.flush();
        };
        return Response.ok(body, CsvTable.MEDIA_TYPE)
                .header("Content-Disposition", CsvTable.attachment("entries"))
                .build();
    }

    /** An account that is added during a long export does not stop it. */
    private @Nullable EntryPage following(Listing listing, EntryPage page) {
        EntryPosition next = page.next();
        return next == null ? null : BookQuestions.ask(() -> lists.page(listing.filter(), next, CSV_PAGE, true));
    }

    private EntryOrigins origins(EntryPage page) {
        return new EntryOrigins(
                transfers, payments, nodes.requireNetwork().hash(), page.entries(), holds.placing(page.entries()));
    }

    private static List<Entry> shown(Listing listing, EntryOrigins origins, EntryPage page) {
        String reference = listing.reference();
        return page.entries().stream()
                .filter(entry -> reference == null
                        || Optional.ofNullable(request(listing, origins, entry))
                                .filter(request ->
                                        reference.equals(request.note().reference()))
                                .isPresent())
                .toList();
    }

    private static EntryNotice.@Nullable Request request(Listing listing, EntryOrigins origins, Entry entry) {
        EntryNotice.Request request = origins.requestOf(entry);
        return request != null && listing.scope().permits(request.wallet().value()) ? request : null;
    }

    private EntryFilter.@Nullable Transactions transactions(Network network, WalletScope scope, EntryQuery query) {
        if (query.transaction() != null) {
            return EntryFilter.Transactions.only(
                    TransactionId.fromHex(query.transaction().toLowerCase(Locale.ROOT)));
        }
        if (query.reference() == null) {
            return null;
        }
        List<TransferIndex.Signed> requests = transfers.byReference(
                network.hash(), scope.sorted(), query.reference(), MAX_REQUESTS_PER_REFERENCE + 1);
        if (requests.size() > MAX_REQUESTS_PER_REFERENCE) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_ROWS,
                    "over " + MAX_REQUESTS_PER_REFERENCE
                            + " transfers have this reference: list a period without it, and compare the references");
        }
        return new EntryFilter.Transactions(
                requests.stream().map(TransferIndex.Signed::transaction).collect(Collectors.toSet()), true);
    }
}
