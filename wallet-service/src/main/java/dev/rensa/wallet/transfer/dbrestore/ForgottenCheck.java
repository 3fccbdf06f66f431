package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.fate.Fate;
import dev.rensa.wallet.transfer.fate.ForgottenMatch;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.recovery.RecoveryWait;
import dev.rensa.wallet.transfer.writer.AccountLeases;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.ForgottenPayments;
import dev.rensa.wallet.transfer.writer.NonceSync;
import dev.rensa.wallet.transfer.writer.TransferJournal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The writer's {@link ForgottenPayments}. {@link Recognition} compares requests with the stored forgotten transactions, and
 * this class decides whether that list is complete enough for an answer. Owned by the writer thread.
 */
final class ForgottenCheck implements ForgottenPayments {

    private final TransferJournal journal;
    private final AccountLeases leases;
    private final NonceSync nonceSync;
    private final Recognition recognition;
    private final ForgottenIndex index;
    private final ChainStore chainStore;
    private final RecoveryPhase phase;

    ForgottenCheck(
            TransferJournal journal,
            AccountLeases leases,
            NonceSync nonceSync,
            Recognition recognition,
            ForgottenIndex index,
            ChainStore chainStore,
            RecoveryPhase phase) {
        this.journal = journal;
        this.leases = leases;
        this.nonceSync = nonceSync;
        this.recognition = recognition;
        this.index = index;
        this.chainStore = chainStore;
        this.phase = phase;
    }

    @Override
    public void requireUnusedKey(List<Transfer> request, boolean hasClient) {
        try {
            if (recognition.reusesKey(request)) {
                throw new TransferRefusedException(WalletProblem.IDEMPOTENCY_KEY_REUSED, Fate.KEY_USED);
            }
        } catch (ComparisonPendingException e) {
            if (hasClient) {
                throw e.refusal();
            }
        }
    }

    /**
     * The funds may be gone because this very request was paid before the database went back. A refusal would wrongly
     * tell the client that nothing was paid.
     */
    @Override
    public List<Transfer> planAfterRefusal(
            List<Transfer> request, AccountView view, Function<Predicate<Transfer>, List<Transfer>> planner) {
        boolean mayRefuse = mayRefuse(request.getFirst().sender(), view);
        refresh();
        Recognition.Matches matches = recognition.search(request);
        try {
            return planner.apply(matches::mayBePaid);
        } catch (TransferRefusedException refusal) {
            phase.requireNow(mayRefuse);
            throw refusal;
        }
    }

    private boolean mayRefuse(PublicKey sender, AccountView view) {
        return phase.allows(RecoveryNeed.REFUSAL)
                && (leases.holds(sender) ? isReconciled(sender) : isStored(sender, view));
    }

    /** The queue learns the reports of the own nodes only with its next view. */
    private boolean isReconciled(PublicKey sender) {
        return journal.open().queue(sender).isReconciled() && !awaitsMempools(sender);
    }

    private boolean awaitsMempools(PublicKey sender) {
        return journal.open().queue(sender).explainedBelow() < phase.mempools().nextNonceOf(sender);
    }

    /** The same for an account that another replica serves. */
    private boolean isStored(PublicKey sender, AccountView view) {
        return view.nextNonce() >= phase.mempools().nextNonceOf(sender)
                && !chainStore.isBehind(journal.network(), sender, view);
    }

    @Override
    public boolean knowsAllTransactions(PublicKey sender, AccountView view) {
        if (!leases.holds(sender)) {
            return isStored(sender, view);
        }
        journal.open().queue(sender).use(journal.now());
        nonceSync.apply(sender, view);
        return isReconciled(sender);
    }

    @Override
    public Optional<Set<Integer>> unpaid(List<Transfer> request, AccountView view) {
        PublicKey sender = request.getFirst().sender();
        if (leases.holds(sender)) {
            nonceSync.apply(sender, view);
        }
        boolean mayRefuse = mayRefuse(sender, view);
        refresh();
        Recognition.Matches matches = recognition.search(request);
        return Optional.of(IntStream.range(0, request.size())
                        .filter(position -> !matches.isPaidInFull(request.get(position)))
                        .boxed()
                        .collect(Collectors.toSet()))
                .filter(unpaid -> matches.undecided().isEmpty() && (mayRefuse || unpaid.isEmpty()));
    }

    @Override
    public Optional<Boolean> hasMarked(Account payer, List<Hash> marks, AccountView view) {
        if (leases.holds(payer.key())) {
            nonceSync.apply(payer.key(), view);
        }
        boolean mayRefuse = mayRefuse(payer.key(), view);
        refresh();
        ForgottenSignatures signatures = index.signaturesOf(payer.wallet());
        try {
            for (Hash mark : marks) {
                if (signatures != null && !signatures.signedWith(mark).isEmpty()) {
                    return Optional.of(true);
                }
            }
            return mayRefuse ? Optional.of(false) : Optional.empty();
        } catch (ComparisonPendingException | VaultLockedException | VaultException _) {
            return Optional.empty();
        }
    }

    @Override
    public List<Transaction> between(PublicKey sender, PublicKey recipient, AccountView view) {
        boolean isServedHere = leases.holds(sender);
        if (isServedHere) {
            nonceSync.apply(sender, view);
        }
        if (!isServedHere || !isReconciled(sender)) {
            phase.requireNow(isStored(sender, view));
            refresh();
        }
        return recognition.forgotten(sender, recipient);
    }

    @Override
    public List<Transaction> beforeRefusal(PublicKey sender, PublicKey counterparty, AccountView view) {
        if (leases.holds(sender)) {
            nonceSync.apply(sender, view);
        }
        boolean mayRefuse = mayRefuse(sender, view);
        refresh();
        List<Transaction> found = recognition.forgotten(sender, counterparty);
        phase.requireNow(mayRefuse || !found.isEmpty());
        return found;
    }

    @Override
    public Map<TransferId, ForgottenMatch> compare(List<Transfer> accepted) {
        return recognition.compare(accepted);
    }

    /** An operator who cancels a held transfer of a backup accepts that an unread transaction may have paid it. */
    @Override
    public boolean isConclusive(Transfer transfer) {
        if (transfer.isHeld()) {
            return phase.allows(RecoveryNeed.COMPLETE_HISTORY)
                    || phase.state().waits().contains(RecoveryWait.OLD_BLOCKS);
        }
        return phase.allows(RecoveryNeed.COMPLETE_HISTORY) && isReconciled(transfer.sender());
    }

    /** While the wallet may lack the newest blocks, an account signs only the nonce after its last mined nonce. */
    @Override
    public boolean mustWait(Transfer transfer) {
        AccountQueue queue = journal.open().queue(transfer.sender());
        return !phase.allows(RecoveryNeed.NEXT_NONCE)
                || (!phase.allows(RecoveryNeed.COMPLETE_HISTORY) && queue.hasUnminedBeforeNext())
                || phase.state().debtors().contains(transfer.sender())
                || awaitsMempools(transfer.sender())
                || queue.firstBlocked()
                        .filter(first -> !first.id().equals(transfer.id()))
                        .isPresent();
    }

    @Override
    public boolean awaitsReview() {
        return phase.review().isOpen();
    }

    @Override
    public String reasonForWaiting() {
        return phase.explanation();
    }

    @Override
    public void refresh() {
        index.refresh(journal.network());
    }

    @Override
    public void reload() {
        index.reload(journal.network());
    }
}
