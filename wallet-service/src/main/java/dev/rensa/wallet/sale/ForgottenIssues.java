package dev.rensa.wallet.sale;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.tracking.ReadBlocks;
import dev.rensa.wallet.transfer.tracking.UnknownTransactions;
import jakarta.inject.Singleton;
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

    public ForgottenIssues(UnknownTransactions unknown, LedgerRefunds ledger, Assets assets) {
        this.unknown = unknown;
        this.ledger = ledger;
        this.assets = assets;
    }

    boolean exists(Sale.Terms sale) {
        return senders(sale).findAny().isPresent();
    }

    /** Refuses for now if a former issuer may have given the points. The present issuer's nonce does not show that. */
    void requireNoneOfFormerIssuer(Sale.Terms sale) {
        PublicKey creator = assets.definition(sale.asset()).creator();
        PublicKey issuer = assets.issuer(sale.asset()).orElse(creator);
        if (!issuer.equals(creator)) {
            long height = assets.lots(sale.holder(), sale.asset()).height();
            ReadBlocks.require(() -> ledger.followedHeight(sale.network()) >= height);
        }
        if (!senders(sale).allMatch(issuer::equals)) {
            throw TransferRefusedException.reconciling();
        }
    }

    private Stream<PublicKey> senders(Sale.Terms sale) {
        return unknown.with(sale.network(), sale.holder()).stream()
                .filter(each -> each instanceof AssetTransaction it
                        && it.operations().stream().anyMatch(operation -> gives(operation, sale)))
                .map(Transaction::sender);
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
