package dev.rensa.wallet.sale;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.wallet.books.BookReader;
import dev.rensa.wallet.books.BookReader.OpenBook;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.EntryKind;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.inject.Singleton;
import java.util.List;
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
     * Empty if the books lack the lot of the sale's account. If they lack that of a later account, all points that
     * recoveries and refunds have put there count as unspent.
     *
     * @param later the accounts to which recoveries have moved the card's points, in their order
     * @param refunds those of all sales of the card
     */
    Optional<Long> unspent(
            Sale.Terms sale, AssetDefinition asset, Day lot, List<PublicKey> later, List<SaleRefund> refunds) {
        Lot expired = new Lot(sale, asset, lot);
        Optional<OpenBook> previous = book(expired, sale.holder(), sale.wallet(), 0);
        if (previous.isEmpty()) {
            return Optional.empty();
        }
        long units = previous.get().balance();
        for (PublicKey account : later) {
            Optional<OpenBook> book = wallets.holderOf(account).flatMap(it -> book(expired, account, it, null));
            units += book.isPresent()
                    ? book.get().balance()
                    : previous.map(it -> moved(it, account)).orElse(0L) + refunded(expired, account, refunds);
            previous = book;
        }
        return Optional.of(units);
    }

    private record Lot(Sale.Terms sale, AssetDefinition asset, Day lastDay) {}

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
