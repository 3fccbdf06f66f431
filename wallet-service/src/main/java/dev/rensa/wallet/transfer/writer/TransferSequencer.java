package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.fate.Finding;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import dev.rensa.wallet.transfer.step.StepKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Assigns nonces to transfers and signs them. Owned by the writer thread. */
public final class TransferSequencer {

    private static final Logger LOG = Logger.getLogger(TransferSequencer.class);

    private final SaleRenewal saleRenewal;
    private final ForgottenPayments forgottenPayments;
    private final TransferJournal journal;
    private final AccountLeases leases;
    private final Verdicts verdicts;
    private final RefundLimit refunds;
    private final Signer signer;

    TransferSequencer(
            TransferJournal journal,
            AccountLeases leases,
            Verdicts verdicts,
            RefundLimit refunds,
            Signer signer,
            ForgottenPayments forgottenPayments,
            SaleRenewal saleRenewal) {
        this.saleRenewal = saleRenewal;
        this.forgottenPayments = forgottenPayments;
        this.journal = journal;
        this.leases = leases;
        this.verdicts = verdicts;
        this.refunds = refunds;
        this.signer = signer;
    }

    /** Writes new transfers with the steps that are possible at once. Returns the signed ones. */
    public List<Transfer> acceptAndSign(List<Transition> requested) {
        journal.addRequests(requested);
        return advance(requested.stream().map(Transition::after).toList());
    }

    /**
     * Assigns nonces and signs in one commit, before anything is sent. Transfers wait while a forgotten transaction may
     * pay them.
     */
    public List<Transfer> advance(List<Transfer> requested) {
        List<Transfer> ready = requested.stream()
                .filter(each -> leases.holds(each.sender()) && !each.isHeld())
                .filter(this::canAssignNonce)
                .toList();
        List<Transfer> reserved = new ArrayList<>();
        for (Transfer transfer : verdicts.signable(ready)) {
            if (awaitsReview(transfer)) {
                journal.hold(transfer, RestoreReview.WAITING);
                continue;
            }
            if (!transfer.isGapFiller() && forgottenPayments.mustWait(transfer)) {
                journal.hold(transfer, forgottenPayments.reasonForWaiting());
                continue;
            }
            Optional<Problem> excess = refunds.excess(
                    transfer,
                    () -> journal.open().all().stream()
                            .filter(each -> each.nonce() != null)
                            .toList());
            if (excess.isPresent()) {
                verdicts.conclude(
                        transfer,
                        new Finding.Unsignable(
                                excess.get().code(), String.valueOf(excess.get().detail())));
                continue;
            }
            long nonce = journal.open().queue(transfer.sender()).takeNonce();
            reserved.add(journal.step(transfer, transfer.reserved(nonce, journal.now()), "assigned nonce " + nonce));
        }
        return signAndCommit(reserved);
    }

    private boolean awaitsReview(Transfer transfer) {
        return !transfer.isGapFiller() && forgottenPayments.awaitsReview();
    }

    /** A filler pays nobody, so it may take a free nonce also while others are unexplained. */
    private boolean canAssignNonce(Transfer transfer) {
        AccountQueue queue = journal.open().queue(transfer.sender());
        return queue.isReconciled() || (transfer.isGapFiller() && queue.hasFreedNonce());
    }

    /** Signs transfers that have their nonce; the bytes are durable when this returns. */
    public List<Transfer> signAndCommit(List<Transfer> withNonces) {
        List<Transfer> reserved =
                withNonces.stream().filter(each -> !awaitsReview(each)).toList();
        List<Transfer> signed = new ArrayList<>(reserved.size());
        long now = journal.now();
        Map<TransferId, Transaction> ready = signer.signAll(reserved, each -> orderAt(each, now));
        for (Transfer transfer : reserved) {
            try {
                Transaction transaction = Objects.requireNonNullElseGet(
                        ready.get(transfer.id()), () -> signer.sign(transfer, orderAt(transfer, now)));
                String cause = (transfer.isOverdue(now) ? TransferReplacements.OVERDUE + ", " : "") + "signed as ";
                signed.add(
                        journal.step(transfer, transfer.signed(transaction, journal.now()), cause + transaction.id()));
            } catch (VaultLockedException e) {
                // It keeps its nonce and is signed after the vault is unlocked.
                LOG.debugf("transfer %s waits until the vault is unlocked", transfer.id());
            } catch (VaultException e) {
                verdicts.conclude(transfer, new Finding.Unsignable("key-unavailable", String.valueOf(e.getMessage())));
            }
        }
        journal.commit();
        return signed;
    }

    /**
     * A transfer whose time is over is never signed as a payment. It still uses up its nonce, because the database may
     * have forgotten an earlier signature.
     */
    private Order orderAt(Transfer transfer, long now) {
        Order order = saleRenewal.withPresentIds(journal.network(), transfer.order());
        return transfer.isOverdue(now)
                ? order.cancelling(
                        transfer.sender(), Amount.ofMon(Math.min(order.fee().mon(), TransferReplacements.MAX_OWN_FEE)))
                : order;
    }

    /** Signs another transaction for the nonce of a signed transfer, without committing. */
    public Transfer signReplacement(Transfer transfer, Order order, String actor, String cause) {
        Transaction transaction = signer.sign(transfer, saleRenewal.withPresentIds(journal.network(), order));
        return journal.step(
                transfer,
                transfer.signed(transaction, journal.now()),
                actor,
                StepKind.withReplacement(cause, transaction.id()));
    }
}
