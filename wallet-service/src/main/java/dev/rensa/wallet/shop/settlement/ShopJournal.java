package dev.rensa.wallet.shop.settlement;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.listing.PaymentLists;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads what one shop has received of one asset.
 *
 * @param height the last block that counts, so that a second reading does not see newer sales
 */
record ShopJournal(PaymentLists lists, BlockHash network, Account shop, AssetId asset, long height) {

    private static final int PAGE = 1_000;

    /** Newest first. One page is in memory at a time. */
    Stream<ShopEntry> between(long fromMillis, long untilMillis) {
        PaymentFilter filter = new PaymentFilter(
                network,
                List.of(shop.wallet().value()),
                AssetChoice.only(asset),
                null,
                null,
                null,
                new BookPeriod(fromMillis, untilMillis, ZoneOffset.UTC));
        return Stream.iterate(
                        lists.received(filter, shop.key(), null, PAGE),
                        page -> !page.isEmpty(),
                        page -> page.size() < PAGE
                                ? List.of()
                                : lists.received(filter, shop.key(), page.getLast(), PAGE))
                .flatMap(List::stream)
                .filter(payment -> payment.height() <= height)
                .flatMap(payment -> ShopEntry.in(payment, asset).stream());
    }

    /** What a transaction has spent at the shop. It has several entries if its memos differ. */
    List<ShopEntry> sale(TransactionId id) {
        return lists.findReceived(network, ReceivedAssets.idOf(id, shop.key())).stream()
                .flatMap(payment -> ShopEntry.in(payment, asset).stream())
                .filter(entry -> !entry.isRefund())
                .toList();
    }
}
