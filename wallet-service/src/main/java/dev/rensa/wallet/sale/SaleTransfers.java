package dev.rensa.wallet.sale;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.LotSums;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

    TransactionId earningId() {
        return earning == null ? TransactionId.ZERO : idOf(earning);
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
