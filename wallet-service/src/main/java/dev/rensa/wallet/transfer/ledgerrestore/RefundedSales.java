package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.ChainStore.NotedSale;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks whether the chain has the sales of a lost refund. The ledger accepts a refund without its sale, and such a
 * refund would create points. Thread-safe.
 */
public final class RefundedSales {

    private final TransferStore store;
    private final ChainStore chainStore;

    public RefundedSales(TransferStore store, ChainStore chainStore) {
        this.store = store;
        this.chainStore = chainStore;
    }

    /**
     * A sale that is not known to be in a block.
     *
     * @param isGivenUp whether this wallet has ended or cancelled the sale
     */
    record Missing(TransactionId sale, boolean isGivenUp) {}

    /** A missing sale that a transfer refunds, preferably a sale that is given up. */
    Optional<Missing> missing(Transfer lost, CanonicalChain chain) {
        return lost.paidOperations().stream()
                .filter(Refund.class::isInstance)
                .flatMap(each -> missing(lost.network(), (Refund) each, chain).stream())
                .max(Comparator.comparing(Missing::isGivenUp));
    }

    private Optional<Missing> missing(BlockHash network, Refund refund, CanonicalChain chain) {
        TransactionId id = refund.sale();
        Optional<NotedSale> noted = chainStore.notedSale(network, refund.asset(), id);
        Optional<Transfer> own = noted.flatMap(sale -> openOrFinal(network, sale, id))
                .or(() -> store.findByFormer(network, id))
                .or(() -> store.findEnded(network, id));
        if (own.isPresent()) {
            return own.filter(sale -> sale.minedIn() == null)
                    .map(sale -> new Missing(
                            id, sale.isBeingCancelled() || !sale.state().isOpen()));
        }
        return isInBlock(id, noted, chain) ? Optional.empty() : Optional.of(new Missing(id, false));
    }

    /** A sale that was signed again has another id. Open transfers are read first, because they become final. */
    private Optional<Transfer> openOrFinal(BlockHash network, NotedSale sale, TransactionId id) {
        return Stream.concat(
                        store.open(network, sale.payer()).stream(),
                        store.lastFinal(network, sale.payer(), sale.nonce() + 1).stream())
                .filter(each -> Objects.equals(each.nonce(), sale.nonce())
                        && each.transactions().stream().anyMatch(it -> it.id().equals(id)))
                .findFirst();
    }

    private static boolean isInBlock(TransactionId id, Optional<NotedSale> noted, CanonicalChain chain) {
        try {
            return noted.filter(sale -> chain.has(sale.block())).isPresent()
                    || chain.blockOf(id).isPresent();
        } catch (UnknownHistoryException | NodeUnavailableException e) {
            return false;
        }
    }
}
