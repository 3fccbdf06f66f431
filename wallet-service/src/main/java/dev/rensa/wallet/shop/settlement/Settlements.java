package dev.rensa.wallet.shop.settlement;

import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.FollowedBlock;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Adds up and checks what a shop has received. Thread-safe. */
@Singleton
public final class Settlements {

    /** The refunds of a period are in memory with their sales, about 1 KB each. */
    private static final int MAX_REFUNDS = 50_000;

    private final PaymentLists lists;
    private final ReceivedStore received;
    private final BookStore books;
    private final Nodes nodes;
    private final Assets assets;

    Settlements(PaymentLists lists, ReceivedStore received, BookStore books, Nodes nodes, Assets assets) {
        this.lists = lists;
        this.received = received;
        this.books = books;
        this.nodes = nodes;
        this.assets = assets;
    }

    /** Whether the wallet is still reading blocks that a node has. */
    public boolean isReading(ShopsPage ofNode) {
        BlockHash network = nodes.requireNetwork().hash();
        return followedHeight(network) < ofNode.height()
                || received.search(network)
                        .filter(search -> search.lastUnreadable(nodes.missingUpTo()) == null)
                        .isPresent();
    }

    /**
     * The settlement for some of the asset's days.
     *
     * @param ofNode a node's sum for the same shop and days. It changes no entry and no sum
     * @throws ProblemException if the period has too many entries, or the shop is the issuer and has received no refund
     */
    public Settlement of(Account shop, AssetDefinition asset, Day first, Day last, ShopsPage ofNode) {
        BlockHash network = nodes.requireNetwork().hash();
        long height = followedHeight(network);
        long unreadHeight = received.search(network)
                .map(search -> Objects.requireNonNullElse(search.endHeight(), height))
                .orElse(0L);
        ShopJournal journal = new ShopJournal(lists, network, shop, asset.id(), height);
        long fromMillis = asset.startMillis(first);
        Supplier<Stream<ShopEntry>> entries = () -> journal.between(fromMillis, asset.endMillis(last));
        Tally tally = new Tally(ofNode);
        entries.get().forEachOrdered(tally::add);
        // An issuer can hand its asset to a shop without asking. That must not hide the issuer's refunds.
        if (tally.refunds.isEmpty() && assets.issuer(asset.id()).equals(Optional.of(shop.key()))) {
            throw new ProblemException(
                    WalletProblem.SHOP_IS_ISSUER,
                    "this shop is the issuer of " + asset.symbol() + ", so it sends its refunds itself and has no"
                            + " settlement: the statement of the asset has its sum");
        }

        boolean hasCaughtUp = height >= ofNode.height();
        boolean isConfirmed = ofNode.complete() && tally.agreesWithNode();
        return new Settlement(
                tally.all,
                height,
                ofNode.closed() && (hasCaughtUp || isConfirmed),
                isConfirmed || (hasCaughtUp && unreadHeight == 0),
                ofNode.complete() && !isConfirmed,
                new RefundAudit(journal, fromMillis, unreadHeight)
                        .check(tally.refunds.reversed())
                        .reversed(),
                entries);
    }

    private long followedHeight(BlockHash network) {
        return books.followedTip(network).map(FollowedBlock::height).orElse(-1L);
    }

    /** What one pass over the period keeps. */
    private static final class Tally {

        private final ShopsPage ofNode;
        private final List<ShopEntry> refunds = new ArrayList<>();
        private Settlement.Sums all = Settlement.Sums.NONE;
        private Settlement.Sums upToNode = Settlement.Sums.NONE;

        Tally(ShopsPage ofNode) {
            this.ofNode = ofNode;
        }

        void add(ShopEntry entry) {
            all = all.plus(entry);
            if (entry.height() <= ofNode.height()) {
                upToNode = upToNode.plus(entry);
            }
            if (entry.isRefund()) {
                refunds.add(entry);
            }
            if (all.count() > CsvTable.MAX_ROWS || refunds.size() > MAX_REFUNDS) {
                throw new ProblemException(
                        WalletProblem.TOO_MANY_ROWS,
                        "a settlement has at most " + CsvTable.MAX_ROWS + " rows and " + MAX_REFUNDS
                                + " refunds: choose a shorter period");
            }
        }

        boolean agreesWithNode() {
            return ofNode.shops().stream()
                    .anyMatch(sum -> sum.redeemed() == upToNode.owed() && sum.refunded() == upToNode.refunded());
        }
    }
}
