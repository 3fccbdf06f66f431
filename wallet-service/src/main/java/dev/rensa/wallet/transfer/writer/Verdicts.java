package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.fate.Evidence;
import dev.rensa.wallet.transfer.fate.Fate;
import dev.rensa.wallet.transfer.fate.Finding;
import dev.rensa.wallet.transfer.fate.ForgottenMatch;
import dev.rensa.wallet.transfer.fate.Verdict;
import dev.rensa.wallet.transfer.step.StepKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Completes the evidence about transfers, and applies what {@link Fate} decides. Owned by the writer thread. */
public final class Verdicts {

    private final TransferJournal journal;
    private final ForgottenPayments forgottenPayments;
    private final TransferStore store;

    Verdicts(TransferJournal journal, ForgottenPayments forgottenPayments, TransferStore store) {
        this.journal = journal;
        this.forgottenPayments = forgottenPayments;
        this.store = store;
    }

    /** Decides and applies without committing. Returns the transfer as it is then. */
    public Transfer conclude(Transfer transfer, Finding finding) {
        return apply(transfer, decide(transfer, finding), Transition.WALLET);
    }

    /** Compares unsigned transfers with the forgotten transactions, and returns those that may be signed. */
    public List<Transfer> signable(List<Transfer> unsigned) {
        Map<TransferId, ForgottenMatch> matches = forgottenPayments.compare(unsigned);
        List<Transfer> signable = new ArrayList<>();
        for (Transfer transfer : unsigned) {
            ForgottenMatch match = matches.getOrDefault(transfer.id(), ForgottenMatch.Other.NONE);
            Verdict verdict = Fate.decide(new Evidence(
                    transfer,
                    new Finding.Due(),
                    match,
                    forgottenPayments.isConclusive(transfer),
                    false,
                    List.of(),
                    journal.now()));
            if (verdict instanceof Verdict.Sign) {
                signable.add(transfer);
            } else if (verdict instanceof Verdict.Keep) {
                journal.hold(transfer, forgottenPayments.reasonForWaiting());
            } else {
                if (match == ForgottenMatch.Other.REGROUPED) {
                    // Its companion must be stored before it ends, or that would not notice the end.
                    journal.commit();
                }
                apply(transfer, verdict, Transition.WALLET);
            }
        }
        return signable;
    }

    /** Changes nothing. */
    Verdict decide(Transfer transfer, Finding finding) {
        ForgottenMatch match = ForgottenMatch.Other.NONE;
        if (!(finding instanceof Finding.Conclusive)) {
            forgottenPayments.refresh();
            match = forgottenPayments.compare(List.of(transfer)).getOrDefault(transfer.id(), match);
        }
        boolean wasFinal =
                !transfer.isGapFiller() && (transfer.state() == TransferState.FINAL || store.wasFinal(transfer.id()));
        List<TransferEvent> steps = wasFinal || transfer.isBeingCancelled() ? store.history(transfer.id()) : List.of();
        return Fate.decide(new Evidence(
                transfer, finding, match, forgottenPayments.isConclusive(transfer), wasFinal, steps, journal.now()));
    }

    Transfer apply(Transfer transfer, Verdict verdict, String actor) {
        return switch (verdict) {
            case Verdict.Sign _, Verdict.Keep _ -> transfer;
            case Verdict.Hold it -> journal.hold(transfer, it.code(), it.detail());
            case Verdict.Adopt it -> adopt(transfer, it.transaction());
            case Verdict.Mined it -> {
                Transfer mined = mined(transfer, it.transaction(), it.block(), "");
                // The next round then makes it final. An idle network would bring the next block only much later.
                journal.unchecked().add(mined);
                yield mined;
            }
            case Verdict.End it -> end(transfer, it, actor);
        };
    }

    /** Marks a transfer as mined. Another one with that nonce can then never be mined. */
    public Transfer mined(Transfer transfer, Transaction transaction, FollowedBlock block, String remark) {
        rivalOf(transfer, transaction).ifPresent(rival -> conclude(rival, new Finding.NonceOfOther(transfer.id())));
        return journal.step(
                transfer,
                transfer.mined(transaction, block.height(), block.hash(), journal.now()),
                StepKind.minedIn(block.height(), block.hash()) + remark);
    }

    private Transfer adopt(Transfer transfer, Transaction forgotten) {
        Optional<Transfer> rival = rivalOf(transfer, forgotten);
        if (rival.isEmpty()) {
            return journal.adopt(transfer, forgotten);
        }
        if (transfer.state() == TransferState.REQUESTED) {
            return journal.hold(transfer, forgottenPayments.reasonForWaiting());
        }
        // It gives up its own nonce, because the rival may be waiting for that one.
        return journal.step(
                transfer,
                transfer.released(journal.now()),
                "its transaction " + forgotten.id() + " has the nonce of transfer "
                        + rival.get().id());
    }

    private Optional<Transfer> rivalOf(Transfer transfer, Transaction transaction) {
        return journal.open()
                .queue(transfer.sender())
                .holderOf(transaction.nonce())
                .filter(holder -> !holder.id().equals(transfer.id()));
    }

    private Transfer end(Transfer transfer, Verdict.End end, String actor) {
        Transfer ended = journal.step(
                transfer,
                transfer.ended(end.state(), end.code(), end.detail(), journal.now()),
                actor,
                end.code() + ": " + end.detail());
        Long nonce = ended.nonce();
        if (nonce != null && end.freesNonce()) {
            journal.open().queue(ended.sender()).free(nonce);
        }
        return ended;
    }
}
