package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.tracking.ReadBlocks;
import dev.rensa.wallet.transfer.tracking.UnknownTransactions;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds a sale's points among the unknown transactions. The writer recognises them only if a new order has the same
 * sender and recipient. Thread-safe.
 */
@Singleton
public final class ForgottenIssues {

    private final UnknownTransactions unknown;
    private final LedgerRefunds ledger;
    private final Assets assets;
    private final SaleStore sales;
    private final Map<AssetId, SeenIssuer> issuers = new ConcurrentHashMap<>();

    /** Every transaction of a former issuer is in the blocks up to this height. */
    private record SeenIssuer(PublicKey key, long height) {}

    public ForgottenIssues(UnknownTransactions unknown, LedgerRefunds ledger, Assets assets, SaleStore sales) {
        this.unknown = unknown;
        this.ledger = ledger;
        this.assets = assets;
        this.sales = sales;
    }

    boolean exists(Sale.Terms sale) {
        return issues(sale).findAny().isPresent();
    }

    /** Refuses if a former issuer may have given the points. The present issuer's nonce does not show that. */
    void checkOwed(Sale.Terms sale) {
        PublicKey issuer = assets.issuer(sale.asset()).orElseThrow(TransferRefusedException::reconciling);
        long height = assets.lots(sale.holder(), sale.asset()).height();
        ReadBlocks.require(() -> ledger.followedHeight(sale.network()) >= height);
        requireNoneOfOthers(sale, issuer);
    }

    /** The same for a request of a till, which may repeat a forgotten sale. It checks only after a hand-over. */
    void checkNew(Sale.Terms sale, PublicKey issuer) {
        if (issuer.equals(assets.definition(sale.asset()).creator())) {
            issuers.remove(sale.asset());
        } else {
            requireHandOverRead(sale, issuer);
            requireNoneOfOthers(sale, issuer);
        }
    }

    private void requireNoneOfOthers(Sale.Terms sale, PublicKey issuer) {
        issues(sale).filter(each -> !each.sender().equals(issuer)).findAny().ifPresent(given -> {
            throw sales.mayReturn(given.id())
                    ? TransferRefusedException.reconciling()
                    : new TransferRefusedException(
                            WalletProblem.ORDER_PAID,
                            "a former issuer has given the points of order " + sale.order() + " in transaction "
                                    + given.id().toHex() + ": do not charge this sale again");
        });
    }

    /** A busy wallet is always some blocks behind, so it does not wait for the newest block at each sale. */
    private void requireHandOverRead(Sale.Terms sale, PublicKey issuer) {
        SeenIssuer seen = issuers.get(sale.asset());
        long known = seen != null && seen.key().equals(issuer) ? seen.height() : Long.MAX_VALUE;
        if (ledger.followedHeight(sale.network()) < known) {
            // A restored ledger can be shorter.
            long height =
                    Math.min(known, assets.lots(sale.holder(), sale.asset()).height());
            issuers.put(sale.asset(), new SeenIssuer(issuer, height));
            ReadBlocks.require(() -> ledger.followedHeight(sale.network()) >= height);
        }
    }

    private Stream<Transaction> issues(Sale.Terms sale) {
        return unknown.with(sale.network(), sale.holder()).stream()
                .filter(each -> each instanceof AssetTransaction it
                        && it.operations().stream().anyMatch(operation -> gives(operation, sale)));
    }

    /** The issues of release 0.4 name no shop. */
    private static boolean gives(AssetOperation operation, Sale.Terms sale) {
        return operation instanceof Issue it
                && it.recipient().equals(sale.holder())
                && it.asset().equals(sale.asset())
                && it.amount() == sale.earned()
                && ShopMark.plainMemo(it).equals(sale.order())
                && Sale.idIn(sale.network(), it).map(sale.id()::equals).orElse(true);
    }
}
