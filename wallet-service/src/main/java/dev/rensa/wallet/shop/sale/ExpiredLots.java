package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.service.books.EntryKind;
import dev.rensa.wallet.books.BookReader;
import dev.rensa.wallet.books.BookReader.OpenBook;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds what a card's lot had at its end. The ledger clears expired lots, so only the books know. Thread-safe. */
@Singleton
public final class ExpiredLots {

    private final BookStore books;
    private final WalletStore wallets;
    private final TransferStore transfers;

    public ExpiredLots(BookStore books, WalletStore wallets, TransferStore transfers) {
        this.books = books;
        this.wallets = wallets;
        this.transfers = transfers;
    }

    /**
     * The accounts that have had the points of a sale.
     *
     * @param later those to which recoveries have moved them, in their order
     * @param forwardedTo the one that has got the earned points in place of the sale's account
     */
    record Route(
            Sale.Terms sale,
            List<PublicKey> later,
            @Nullable PublicKey forwardedTo) {}

    /**
     * Empty if the books lack the lot of the sale's account. If they cannot tell that of a later account, all points
     * that recoveries, refunds and forwarded earnings have put there count as unspent.
     *
     * @param others those of other sales with this lot. A recovery can have joined their card with this one
     * @param refunds those of all sales of the card
     */
    Optional<Long> unspent(Route own, List<Route> others, AssetDefinition asset, Day lot, List<SaleRefund> refunds) {
        Map<Source, Long> units = along(own, asset, lot, refunds);
        if (units.isEmpty()) {
            return Optional.empty();
        }
        for (Route other : others) {
            along(other, asset, lot, refunds).forEach((source, more) -> units.merge(source, more, Math::max));
        }
        return Optional.of(units.values().stream().mapToLong(Long::longValue).sum());
    }

    /** Points that several routes have in common count once. */
    private record Source(
            PublicKey account,
            @Nullable PublicKey movedTo,
            @Nullable String forwardedSale) {

        Source(PublicKey account, @Nullable PublicKey movedTo) {
            this(account, movedTo, null);
        }
    }

    private record Lot(Sale.Terms sale, AssetDefinition asset, Day lastDay) {}

    private Map<Source, Long> along(Route route, AssetDefinition asset, Day lastDay, List<SaleRefund> refunds) {
        Lot lot = new Lot(route.sale(), asset, lastDay);
        Map<Source, Long> units = new HashMap<>();
        PublicKey from = route.sale().holder();
        Optional<OpenBook> previous = book(lot, from, route.sale().wallet(), 0);
        if (previous.isPresent()) {
            units.put(new Source(from, null), previous.get().balance());
        } else if (route.forwardedTo() == null) {
            return units;
        }
        for (PublicKey account : route.later()) {
            Optional<WalletId> wallet = wallets.holderOf(account);
            Optional<OpenBook> book = wallet.flatMap(it -> book(lot, account, it, null));
            if (book.isPresent()) {
                units.put(new Source(account, null), book.get().balance());
            } else if (wallet.filter(it -> isCovered(lot, it)).isEmpty()) {
                long moved = previous.map(it -> moved(it, account)).orElse(0L);
                units.put(new Source(from, account), moved);
                units.put(new Source(account, null), refunded(lot, account, refunds));
                if (account.equals(route.forwardedTo())) {
                    Sale.Terms sale = route.sale();
                    units.put(new Source(account, null, sale.id()), sale.earned());
                }
            }
            previous = book;
            from = account;
        }
        return units;
    }

    /** Whether the books of a wallet would have this lot, if it had ever had points. */
    private boolean isCovered(Lot lot, WalletId wallet) {
        long lastDayMillis = lot.asset().startMillis(lot.lastDay());
        return books.read(reader -> reader.accounts(wallet, null).isPresent()
                && reader.start(wallet, null).stream().allMatch(start -> start.atMillis() < lastDayMillis));
    }

    private Optional<OpenBook> book(Lot lot, PublicKey account, WalletId wallet, @Nullable Integer index) {
        long endMillis = lot.asset().startMillis(new Day(lot.lastDay().number() + 1));
        Sale.Terms sale = lot.sale();
        return books.read(reader -> reader.tip(sale.network())
                .filter(tip -> tip.atMillis() >= endMillis || tip.height() >= reader.followedHeight(sale.network()))
                .flatMap(_ -> reader.accounts(wallet, index))
                .filter(covered -> covered.containsKey(account))
                .flatMap(_ -> reader.books(List.of(account), sale.asset(), lot.lastDay(), Long.MAX_VALUE).stream()
                        .filter(book -> book.key().lastDay().equals(lot.lastDay()))
                        .findFirst()));
    }

    private long moved(OpenBook from, PublicKey account) {
        return books.read(reader -> reader.entries(from, 0, Long.MAX_VALUE, Integer.MAX_VALUE)).stream()
                .map(BookReader.BookEntry::posting)
                .filter(each -> each.kind() == EntryKind.RECLAIM && account.equals(each.counterparty()))
                .mapToLong(each -> Math.max(0, -each.amount()))
                .sum();
    }

    private long refunded(Lot lot, PublicKey account, List<SaleRefund> refunds) {
        return refunds.stream()
                .filter(each -> each.step().isFinal() && each.refunded() > 0)
                .filter(each ->
                        !each.day().isBefore(lot.sale().day()) && !lot.lastDay().isBefore(each.day()))
                .mapToLong(each -> returnedBy(each, account, lot.lastDay()))
                .sum();
    }

    /** A refund that was found in the ledger has no transfer that shows its lots, so it counts in full. */
    private long returnedBy(SaleRefund refund, PublicKey account, Day lot) {
        return Optional.ofNullable(refund.step().transfer())
                .flatMap(transfers::find)
                .map(transfer -> SaleTransfers.only(Refund.class, transfer.paidOperations()).stream()
                        .filter(it ->
                                it.recipient().equals(account) && it.lastDay().equals(lot))
                        .mapToLong(Refund::amount)
                        .sum())
                .orElse(refund.refunded());
    }
}
