package dev.rensa.wallet.shop.api;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.books.BooksException;
import dev.rensa.wallet.books.EntryFilter;
import dev.rensa.wallet.books.EntryLists;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.listing.EarningMarks;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.shop.api.CardViews.CardEntry;
import dev.rensa.wallet.shop.sale.Sale;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The entries of a card for its customer. They name only shops, and have no memo, which a stranger could choose. */
@Singleton
final class CardEntries {

    private static final int MAX_SHOWN = 30;

    /** Entries in assets of strangers are read, and not shown. */
    private static final int MAX_READ = 100;

    private static final AssetChoice ALL_ASSETS = new AssetChoice(false, true, null);

    private final EntryLists lists;
    private final PaymentLists payments;
    private final Assets assets;
    private final Nodes nodes;

    CardEntries(EntryLists lists, PaymentLists payments, Assets assets, Nodes nodes) {
        this.lists = lists;
        this.payments = payments;
        this.assets = assets;
        this.nodes = nodes;
    }

    /**
     * What the card's last sales have yet to take or give, and then its final entries, newest first.
     *
     * @return null while the books are behind, because the card's code must be shown also then
     */
    @Nullable
    List<CardEntry> of(
            Wallet wallet,
            List<Sale> sales,
            Predicate<AssetDefinition> isShown,
            Function<PublicKey, Optional<String>> shopNames) {
        EntryFilter filter = new EntryFilter(
                List.of(wallet.id()),
                wallet.accounts().getFirst().index(),
                ALL_ASSETS,
                null,
                null,
                null,
                null,
                BookPeriod.ALWAYS);
        List<Entry> entries;
        try {
            entries = lists.page(filter, null, MAX_READ, false).entries();
        } catch (BooksException e) {
            return null;
        }
        EarningMarks earnings = new EarningMarks(
                payments,
                nodes.requireNetwork().hash(),
                entries.stream().map(Entry::posting).toList());
        List<CardEntry> shown = new ArrayList<>();
        sales.forEach(sale -> addOpen(sale, shopNames, shown));
        for (Entry entry : entries) {
            AssetDefinition asset = entry.asset();
            if (shown.size() < MAX_SHOWN && entry.isFinal() && asset != null && isShown.test(asset)) {
                Posting posting = earnings.marked(entry.posting());
                shown.add(new CardEntry(
                        entry.id(),
                        entry.atMillis(),
                        posting.kind().code(),
                        posting.label().name(),
                        shopOf(posting, sales).flatMap(shopNames).orElse(null),
                        asset.symbol(),
                        asset.toQuantity(posting.amount()),
                        asset.toQuantity(posting.held()),
                        false));
            }
        }
        return shown;
    }

    private void addOpen(Sale sale, Function<PublicKey, Optional<String>> shopNames, List<CardEntry> shown) {
        Sale.Terms terms = sale.terms();
        if (terms.earned() > 0 && sale.earning().isPending() && !sale.result().isFailed()) {
            shown.add(open(terms, "issue", "earning", terms.earned(), shopNames));
        }
        if (terms.spent() > 0 && sale.spending().isPending()) {
            shown.add(open(terms, "redeem", "sale", -terms.spent(), shopNames));
        }
    }

    private CardEntry open(
            Sale.Terms terms,
            String kind,
            String shownAs,
            long units,
            Function<PublicKey, Optional<String>> shopNames) {
        AssetDefinition asset = assets.definition(terms.asset());
        return new CardEntry(
                kind + "-" + terms.id(),
                terms.atMillis(),
                kind,
                shownAs,
                shopNames.apply(terms.shop()).orElse(null),
                asset.symbol(),
                asset.toQuantity(units),
                "0",
                true);
    }

    /** The other side of an earning is the issuer, so its shop is that of the only sale with its order number. */
    private static Optional<PublicKey> shopOf(Posting posting, List<Sale> sales) {
        OperationLabel label = posting.label();
        return switch (label.name()) {
            case "sale", "refund" -> Optional.ofNullable(posting.counterparty());
            case "earning", "take-back" -> {
                List<PublicKey> shops = sales.stream()
                        .map(Sale::terms)
                        .filter(terms -> terms.order().equals(label.memo())
                                && terms.asset().equals(posting.book().asset()))
                        .map(Sale.Terms::shop)
                        .distinct()
                        .toList();
                yield shops.size() == 1 ? Optional.of(shops.getFirst()) : Optional.empty();
            }
            default -> Optional.empty();
        };
    }
}
