package dev.rensa.node.mempool;

import dev.rensa.node.chain.block.SignatureChecks;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The entrance of the mempool for transactions of clients and peers: cheap checks, then signatures, then
 * admission in order. Other threads check the signatures, unless the writer is idle and they are few.
 */
public final class TransactionIntake {

    private static final Admission FAILED = new Admission.Refused(new Rejection(
            RejectionReason.INTERNAL_ERROR, "the node failed to validate this transaction; its log says why"));

    private final Mempool mempool;
    private final SignatureChecks checks;
    private final InstantSource clock;

    /**
     * The results of the cheap checks.
     *
     * @param early an answer per transaction, empty for those whose signatures are to be checked
     */
    private record Prechecked(List<Optional<Admission>> early, List<Transaction> unchecked) {}

    public TransactionIntake(Mempool mempool, SignatureChecks checks, InstantSource clock) {
        this.mempool = mempool;
        this.checks = checks;
        this.clock = clock;
    }

    /**
     * Offers transactions.
     *
     * @param whenDone called once with one answer per transaction in the same order, within this call or later
     */
    public void offer(List<Transaction> transactions, Consumer<List<Admission>> whenDone) {
        Prechecked prechecked = precheck(transactions);
        if (prechecked.unchecked.isEmpty()) {
            whenDone.accept(noted(
                    transactions,
                    prechecked.early.stream().map(Optional::orElseThrow).toList()));
        } else {
            checks.check(prechecked.unchecked, valid -> answer(transactions, prechecked, valid, whenDone));
        }
    }

    /**
     * Offers transactions from peers. The cheap checks run beside those of the signatures, because they may read
     * accounts from the disk. It answers after this call.
     */
    public void offerAside(List<Transaction> transactions, Consumer<List<Admission>> whenDone) {
        checks.check(
                transactions.stream().mapToLong(Transaction::size).sum(),
                () -> precheck(transactions),
                Prechecked::unchecked,
                (prechecked, valid) -> answer(transactions, prechecked, valid, whenDone));
    }

    private Prechecked precheck(List<Transaction> transactions) {
        List<Optional<Admission>> early = new ArrayList<>(transactions.size());
        List<Transaction> unchecked = new ArrayList<>();
        for (Transaction transaction : transactions) {
            Optional<Admission> refusal = mempool.precheck(transaction).map(TransactionIntake::refused);
            early.add(refusal);
            if (refusal.isEmpty()) {
                unchecked.add(transaction);
            }
        }
        return new Prechecked(early, unchecked);
    }

    private void answer(
            List<Transaction> transactions,
            Prechecked prechecked,
            boolean[] valid,
            Consumer<List<Admission>> whenDone) {
        List<Admission> admissions;
        try {
            admissions = admit(transactions, prechecked.early, valid);
        } catch (StorageException e) {
            throw e;
        } catch (RuntimeException e) {
            // A bug must not leave callers waiting for a result.
            whenDone.accept(Collections.nCopies(transactions.size(), FAILED));
            throw e;
        }
        whenDone.accept(noted(transactions, admissions));
    }

    private List<Admission> admit(List<Transaction> transactions, List<Optional<Admission>> early, boolean[] valid) {
        List<Admission> admissions = new ArrayList<>(transactions.size());
        int checked = 0;
        for (int i = 0; i < transactions.size(); i++) {
            if (early.get(i).isPresent()) {
                admissions.add(early.get(i).get());
            } else if (valid[checked++]) {
                admissions.add(mempool.admit(transactions.get(i), clock.millis()));
            } else {
                admissions.add(badSignature(transactions.get(i)));
            }
        }
        return admissions;
    }

    /**
     * Validates a transaction without adding it.
     *
     * @param whenDone called once, within this call or later
     */
    public void tryOut(Transaction transaction, Consumer<Trial> whenDone) {
        Optional<Admission> early = mempool.precheck(transaction).map(TransactionIntake::refused);
        if (early.isPresent()) {
            whenDone.accept(Trial.of(early.get()));
        } else {
            checks.check(
                    List.of(transaction),
                    valid -> whenDone.accept(valid[0] ? trial(transaction) : Trial.of(badSignature(transaction))));
        }
    }

    private Trial trial(Transaction transaction) {
        try {
            return mempool.tryOut(transaction);
        } catch (StorageException e) {
            throw e;
        } catch (RuntimeException e) {
            return Trial.of(FAILED);
        }
    }

    /** Records a rejection, so that it can be explained later. */
    private List<Admission> noted(List<Transaction> transactions, List<Admission> admissions) {
        for (int i = 0; i < admissions.size(); i++) {
            if (admissions.get(i) instanceof Admission.Refused(Rejection rejection)) {
                mempool.noteRefusal(transactions.get(i).id(), rejection, clock.millis());
            }
        }
        return admissions;
    }

    private static Admission badSignature(Transaction transaction) {
        return refused(new Rejection(
                RejectionReason.INVALID_SIGNATURE,
                "the signature of transaction " + transaction.id() + " is not valid for its sender on this network"));
    }

    private static Admission refused(Rejection rejection) {
        return rejection.reason() == RejectionReason.ALREADY_KNOWN
                ? new Admission.Known()
                : new Admission.Refused(rejection);
    }
}
