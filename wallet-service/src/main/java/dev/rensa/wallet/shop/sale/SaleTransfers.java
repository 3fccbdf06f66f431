package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.LotSums;
import dev.rensa.wallet.asset.NamedSale;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The final transfers of a sale.
 *
 * @param earning null if no points were given
 */
record SaleTransfers(List<Transfer> spendings, @Nullable Transfer earning) {

    static SaleTransfers of(Sale sale, TransferStore store) {
        return new SaleTransfers(
                sale.parts().stream()
                        .flatMap(part -> find(part.step(), store).stream())
                        .toList(),
                find(sale.earning(), store).orElse(null));
    }

    private static Optional<Transfer> find(SaleStep step, TransferStore store) {
        return Optional.ofNullable(step.transfer())
                .filter(_ -> step.isFinal())
                .map(id -> store.find(id)
                        .filter(found -> found.state() == TransferState.FINAL)
                        .orElseThrow(() -> new ProblemException(
                                WalletProblem.SALE_PENDING, "the chain has just lost this sale: wait, and try again")));
    }

    List<Transfer> all() {
        return Stream.concat(spendings.stream(), Stream.ofNullable(earning)).toList();
    }

    /** The ids by which a reversal can name the sale. A transfer that was signed again has several. */
    Set<TransactionId> ids() {
        return all().stream()
                .flatMap(each -> each.transactions().stream())
                .map(Transaction::id)
                .collect(Collectors.toSet());
    }

    /** Those of its ids that other sales have too. */
    Set<TransactionId> sharedIds() {
        return earning != null && EarningKeys.isShared(earning)
                ? new SaleTransfers(List.of(), earning).ids()
                : Set.of();
    }

    /**
     * Leaves out the operations that undo the lines of other sales in a shared earning.
     *
     * @param accounts those that count as the card's. After a recovery, one of them can have its own line
     */
    List<AssetOperation> withoutOtherSales(List<AssetOperation> operations, Sale sale, List<PublicKey> accounts) {
        Set<TransactionId> shared = sharedIds();
        Set<PublicKey> holders = new HashSet<>(accounts);
        if (earning != null) {
            Counterparties.of(earning).forEach(holders::remove);
        }
        holders.add(sale.terms().holder());
        Predicate<AssetOperation> isOwn = each -> RefundMemo.in(each, sale).isPresent()
                || (holders.contains(OperationList.counterparty(each, PublicKey.ZERO)) && !isUndoOfAnyLine(each));
        return operations.stream()
                .filter(each -> NamedSale.in(each).filter(shared::contains).isEmpty() || isOwn.test(each))
                .toList();
    }

    private boolean isUndoOfAnyLine(AssetOperation reversal) {
        return Stream.ofNullable(earning)
                .flatMap(each -> each.paidOperations().stream())
                .anyMatch(line -> RefundMemo.isFor(ShopMark.plainMemo(line), reversal));
    }

    TransactionId earningId() {
        return earning == null ? TransactionId.ZERO : idOf(earning);
    }

    /** The account that has got the points in place of the sale's. */
    @Nullable
    PublicKey forwardedTo() {
        List<AssetOperation> paid = earning == null ? List.of() : earning.paidOperations();
        return ForwardedIssue.promisedIn(paid).isPresent() ? ((Issue) paid.getFirst()).recipient() : null;
    }

    Day earnedDay() {
        return earning == null ? Day.NEVER : ((Issue) earning.paidOperations().getFirst()).lastDay();
    }

    static TransactionId idOf(Transfer transfer) {
        return Objects.requireNonNull(transfer.transaction()).id();
    }

    static LotSums lotsOf(Transfer spending) {
        return LotSums.of(only(Redeem.class, spending.paidOperations()));
    }

    static <T> List<T> only(Class<T> kind, List<? extends AssetOperation> operations) {
        return operations.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
