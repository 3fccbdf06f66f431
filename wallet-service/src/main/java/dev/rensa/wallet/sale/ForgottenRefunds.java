package dev.rensa.wallet.sale;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Reversal;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** Finds the refunds of a sale that are on the chain, but were lost when the database went back. Thread-safe. */
final class ForgottenRefunds {

    /** The wallet reads a block some milliseconds after a node has it. A longer lag refuses the request for now. */
    private static final int MAX_LOOKS = 20;

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(25);

    private final SaleStore store;
    private final ReconciliationStore reconciliation;
    private final AccountViews accounts;
    private final Clock clock;

    ForgottenRefunds(SaleStore store, ReconciliationStore reconciliation, AccountViews accounts, Clock clock) {
        this.store = store;
        this.reconciliation = reconciliation;
        this.accounts = accounts;
        this.clock = clock;
    }

    /**
     * Stores them, and returns the sale with them.
     *
     * @throws TransferRefusedException while the issuer has transactions that the wallet has not read
     */
    Sale addTo(Sale known, PublicKey issuer, Day today) {
        Sale.Terms terms = known.terms();
        requireRead(terms.network(), issuer);
        Sale sale = known;
        for (Transaction each : reconciliation.unknown(terms.network(), issuer, Set.of(terms.holder()))) {
            List<AssetOperation> operations = each instanceof AssetTransaction it ? it.operations() : List.of();
            Optional<String> id = operations.stream()
                    .findFirst()
                    .filter(Reversal.class::isInstance)
                    .flatMap(first -> SaleRefund.idIn(first.memo(), known));
            if (id.isPresent() && sale.refund(id.get()).isEmpty()) {
                long refunded = sum(operations, Refund.class);
                long takenBack = sum(operations, Revoke.class);
                // The chain does not show what was kept. A refund that ended the sale has dealt with all that it
                // earned.
                long kept =
                        refunded > 0 && refunded == sale.spentLeft() ? Math.max(0, sale.earnedLeft() - takenBack) : 0;
                SaleRefund refund =
                        new SaleRefund(id.get(), today, clock.millis(), null, refunded, takenBack, kept, SaleStep.DONE);
                if (!store.add(sale, refund)) {
                    throw TransferRefusedException.reconciling();
                }
                sale = sale.with(refund);
            }
        }
        return sale;
    }

    private void requireRead(BlockHash network, PublicKey issuer) {
        AccountView view = accounts.get(issuer);
        for (int look = 1; reconciliation.isBehind(network, issuer, view); look++) {
            if (look == MAX_LOOKS) {
                throw TransferRefusedException.reconciling();
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }

    private static long sum(List<AssetOperation> operations, Class<? extends Reversal> kind) {
        return operations.stream()
                .filter(kind::isInstance)
                .mapToLong(each -> kind.cast(each).amount())
                .sum();
    }
}
