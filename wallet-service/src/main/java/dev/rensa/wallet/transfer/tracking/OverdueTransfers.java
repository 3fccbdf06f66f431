package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.TransferReplacements;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Ends transfers of coins whose time is over. Their transactions name only a height, which an idle chain may not reach
 * for weeks. The wallet therefore cancels them, and they end when the cancellation is final. Runs on the writer thread.
 */
public final class OverdueTransfers {

    private static final Logger LOG = Logger.getLogger(OverdueTransfers.class);

    /** The writer also renews the leases, so one step must be short. The next check takes the next ones. */
    public static final int MAX_PER_CHECK = 500;

    private final TransferStore store;
    private final long maxFee;

    OverdueTransfers(TransferStore store, Amount minimumFee) {
        this.store = store;
        this.maxFee = TransferReplacements.maxOwnFee(minimumFee.mon());
    }

    /**
     * Signs and commits the cancellations of an account. A stale view is harmless: a mined payment wins.
     *
     * @return the transfers that are left to the next check, and must not be submitted meanwhile
     */
    Set<TransferId> cancel(WriterState state, AccountQueue queue, AccountView view) {
        long now = state.journal().now();
        List<Transfer> overdue = queue.underWay().stream()
                .filter(transfer -> transfer.isOverdue(now)
                        && !transfer.isBeingCancelled()
                        && Objects.requireNonNull(transfer.nonce()) >= view.nextNonce())
                .toList();
        List<Transfer> due = overdue.subList(countMined(overdue), overdue.size());
        try {
            for (Transfer transfer : due.subList(0, Math.min(due.size(), MAX_PER_CHECK))) {
                if (!wasMined(transfer)) {
                    Amount fee = Amount.ofMon(Math.min(TransferReplacements.leastFee(transfer), maxFee));
                    Order cancellation = transfer.order().cancelling(transfer.sender(), fee);
                    state.sequencer()
                            .signReplacement(transfer, cancellation, Transition.WALLET, TransferReplacements.OVERDUE);
                }
            }
        } catch (VaultLockedException | VaultException e) {
            LOG.debugf("transfers whose time is over wait for their key: %s", e.getMessage());
        }
        state.journal().commit();
        return due.stream().skip(MAX_PER_CHECK).map(Transfer::id).collect(Collectors.toSet());
    }

    /** Nonces are mined in order, so lost payments come first. A restore can lose too many to read each history. */
    private int countMined(List<Transfer> byNonce) {
        int low = 0;
        int high = byNonce.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (wasMined(byNonce.get(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** A payment that a restored chain has lost was reported as paid, so it must be paid again at any age. */
    private boolean wasMined(Transfer transfer) {
        return store.history(transfer.id()).stream().anyMatch(step -> step.state() == TransferState.MINED);
    }
}
