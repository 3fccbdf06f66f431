package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.Transfer;
import java.util.List;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Says that the nodes and the database disagree about the used nonces of an account. A transaction that the wallet has
 * not seen may pay any request, so the account gets no new nonce. Owned by the writer thread.
 */
public final class NonceMismatch {

    /** The most nonces that are skipped without the own node. Each false one costs a transaction that fills its gap. */
    public static final int MAX_UNCONFIRMED = 100;

    /** Rounds for which an earlier view is kept, so that a chain that grows fast cannot outrun the check. */
    private static final int VIEW_ROUNDS = 10;

    /** Rounds after which waiting transfers show the reason. Reading the latest block usually takes fewer. */
    private static final int SILENT_ROUNDS = 3;

    private static final Logger LOG = Logger.getLogger(NonceMismatch.class);

    private @Nullable AccountView earlier;
    private int rounds;

    /** Ends the mismatch if the stored blocks explain all nonces of a current view. Does not commit. */
    public void check(WriterState state, PublicKey sender, AccountView view) {
        AccountQueue queue = state.open().queue(sender);
        Recognition recognition = state.recognition();
        AccountView covered =
                recognition.covers(view) ? view : earlier != null && recognition.covers(earlier) ? earlier : null;
        if (covered != null && queue.resolve(covered, view)) {
            recognition.refresh();
            return;
        }
        if (covered != null || rounds % VIEW_ROUNDS == 0) {
            earlier = view;
        }
        hold(state, sender);
    }

    /** Keeps the mismatch for another round. Does not commit. */
    public void hold(WriterState state, PublicKey sender) {
        if (++rounds >= SILENT_ROUNDS) {
            explain(state.journal(), sender, state.open().queue(sender));
        }
    }

    private static void explain(TransferJournal journal, PublicKey sender, AccountQueue queue) {
        List<Transfer> silent = queue.waiting().stream()
                .filter(each -> each.reasonCode() == null)
                .toList();
        String why = "the nodes and the wallet's database disagree about the transactions of this account. "
                + "The transfer waits until blocks have settled that, so that nothing is paid twice";
        for (Transfer transfer : silent) {
            journal.step(transfer, transfer.waiting(Transfer.RECONCILING, why, journal.now()), "held: " + why);
        }
        if (!silent.isEmpty()) {
            LOG.warnf(
                    "holding %s transfers of %s because the nodes and the database disagree about its transactions",
                    silent.size(), sender);
        }
    }
}
