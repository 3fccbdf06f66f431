package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.SaleRefunds;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Keeps the refunds of a sale within its amount, which the ledger does not check. The refunds in blocks are stored, and
 * the others are open transfers. Owned by the writer thread.
 *
 * <p>The check at the admission gives the client its answer. The check before a nonce decides: only one replica assigns
 * the issuer's nonces, and only after it has compared the account with the chain.
 */
public final class RefundLimit {

    private final BlockHash network;
    private final ChainStore store;

    public RefundLimit(BlockHash network, ChainStore store) {
        this.network = network;
        this.store = store;
    }

    /**
     * What can still be refunded of a sale.
     *
     * @param open read before the sale, so that a transfer which is mined meanwhile counts
     */
    public static long left(SaleRefunds sale, Collection<Transfer> open) {
        LongStream waiting = open.stream()
                .filter(each ->
                        each.transactions().stream().map(Transaction::id).noneMatch(sale.mined()::containsKey))
                .mapToLong(each -> sale.refundedBy(requested(each)));
        return LongStream.concat(sale.mined().values().stream().mapToLong(Long::longValue), waiting)
                .reduce(sale.redeemed(), (rest, refunded) -> Math.max(0, rest - refunded));
    }

    /**
     * Why a transfer would refund too much, if it would. One without refunds costs no query.
     *
     * @param others the open transfers that come before it
     */
    Optional<Problem> excess(Transfer transfer, Supplier<Collection<Transfer>> others) {
        List<AssetOperation> operations = requested(transfer);
        if (!(transfer.order() instanceof Order.Assets order)
                || operations.stream().noneMatch(Refund.class::isInstance)) {
            return Optional.empty();
        }
        Collection<Transfer> open = others.get();
        for (int index = 0; index < operations.size(); index++) {
            if (operations.get(index) instanceof Refund refund) {
                SaleRefunds sale = store.refundsOf(network, refund.asset(), refund.sale());
                long left = left(sale, open) - sale.refundedBy(operations.subList(0, index));
                if (refund.amount() > left) {
                    AssetDefinition asset = order.operations().definition(refund.asset());
                    String cause = "it would refund " + asset.format(refund.amount()) + ", but " + asset.format(left)
                            + " of the sale's " + asset.format(sale.redeemed()) + " are left to refund";
                    return Optional.of(WalletProblem.REFUND_ABOVE_SALE
                            .problem("operation " + index + " (refund): " + cause)
                            .inOperation(index, cause));
                }
            }
        }
        return Optional.empty();
    }

    private static List<AssetOperation> requested(Transfer transfer) {
        return transfer.order() instanceof Order.Assets it ? it.operations().requested() : List.of();
    }
}
