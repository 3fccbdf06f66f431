package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.ChangeStore.Answer;
import dev.rensa.wallet.payment.ChangeStore.Change;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.LostLeaseException;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.writer.TransferReplacements;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import dev.rensa.wallet.transfer.writer.WriterTimeoutException;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Has a transfer changed by the replica that serves its account. Replicas do not know each other's addresses, so request
 * and answer pass through the database. Thread-safe.
 */
@Singleton
public final class ChangeForwarder {

    /** Several rounds of the other replica. */
    private static final Duration UNTIL_TAKEN = Duration.ofSeconds(3);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final ChangeStore changes;
    private final TransferStore transfers;
    private final TransferWriter writer;
    private final TransferReplacements replacements;
    private final AccountViews accounts;
    private final Nodes nodes;

    public ChangeForwarder(
            ChangeStore changes,
            TransferStore transfers,
            TransferWriter writer,
            TransferReplacements replacements,
            AccountViews accounts,
            Nodes nodes) {
        this.changes = changes;
        this.transfers = transfers;
        this.writer = writer;
        this.replacements = replacements;
        this.accounts = accounts;
        this.nodes = nodes;
    }

    /**
     * Makes a change here, or else through another replica. Each attempt begins here, because the account of a dead
     * replica becomes free.
     *
     * @param fee null for a cancellation
     * @param here makes the change in this replica
     * @throws TransferRefusedException if nothing was changed
     * @throws WriterTimeoutException if the outcome is unknown
     */
    Transfer change(
            Transfer transfer,
            @Nullable Amount fee,
            String actor,
            int attempts,
            Supplier<CompletionStage<Transfer>> here) {
        for (int attempt = 1; ; attempt++) {
            try {
                return WriterReplies.await(here.get());
            } catch (TransferRefusedException e) {
                if (e.problem() != WalletProblem.HELD_ELSEWHERE || attempt > attempts) {
                    throw e;
                }
            }
            if (forward(new Change(UUID.randomUUID().toString(), transfer.id(), fee, actor))) {
                return transfers.find(transfer.id()).orElseThrow();
            }
        }
    }

    /** False if it is certain that no replica makes the change. */
    private boolean forward(Change change) {
        changes.ask(change);
        Optional<Answer> early = await(change, UNTIL_TAKEN);
        if (early.isEmpty() && changes.withdraw(change)) {
            return false;
        }
        Problem refusal = early.or(() -> await(change, WriterReplies.LONGEST_WAIT))
                .orElseThrow(() -> new WriterTimeoutException(
                        "the replica that serves this account did not answer", new TimeoutException()))
                .refusal();
        if (refusal == null) {
            return true;
        }
        if (refusal.code().equals(WalletProblem.HELD_ELSEWHERE.code())) {
            return false;
        }
        throw new TransferRefusedException(refusal);
    }

    private Optional<Answer> await(Change change, Duration longest) {
        long start = System.nanoTime();
        Optional<Answer> answer = Optional.empty();
        while (answer.isEmpty()
                && System.nanoTime() - start < longest.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
            answer = changes.answerOf(change);
        }
        return answer;
    }

    /** Makes the changes that other replicas have asked for the accounts of this one. */
    public void round() {
        if (!writer.isShared()) {
            return;
        }
        for (Change change : changes.asked()) {
            transfers.find(change.transfer()).filter(this::isServedHere).ifPresent(transfer -> serve(change, transfer));
        }
    }

    private boolean isServedHere(Transfer transfer) {
        return nodes.requireNetwork().hash().equals(transfer.network())
                && writer.call(transfer.network(), state -> state.leases().holds(transfer.sender()));
    }

    /** A failure with an unknown outcome leaves the change without an answer. */
    private void serve(Change change, Transfer transfer) {
        Supplier<CompletionStage<Transfer>> command = prepare(change, transfer);
        if (!changes.take(change)) {
            return;
        }
        Problem refusal = null;
        try {
            WriterReplies.await(command.get());
        } catch (TransferRefusedException e) {
            refusal = e.document();
        } catch (VaultLockedException e) {
            refusal = WalletProblem.LOCKED.problem("the vault of the replica that serves this account is locked");
        } catch (LostLeaseException | RejectedExecutionException e) {
            refusal = WalletProblem.HELD_ELSEWHERE.problem("the replica cannot serve this account now");
        }
        changes.answer(change, new Answer(refusal));
    }

    private Supplier<CompletionStage<Transfer>> prepare(Change change, Transfer transfer) {
        Amount fee = change.fee();
        if (fee == null) {
            return () -> replacements.cancel(transfer, change.actor());
        }
        AccountView view = accounts.get(transfer.sender());
        return () -> replacements.raiseFee(transfer, fee, view, change.actor());
    }
}
