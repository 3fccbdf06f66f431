package dev.rensa.node.app.thread;

import dev.rensa.node.api.Submissions;
import dev.rensa.node.mempool.Admission;
import dev.rensa.node.mempool.Trial;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Batches transactions that arrive one by one, so that one writer task handles many. A batch collects until an event
 * loop has read all its connections, and while the writer is busy. Waking the writer for each transaction would cost
 * more than admitting it.
 */
public final class SubmissionQueue implements Submissions {

    /** Transactions that may wait for the writer and for their signatures to be checked: a few seconds of work. */
    private static final int MAX_WAITING = 100_000;

    /** Transactions that are handed over at once. */
    private static final int MAX_TOGETHER = 2_000;

    private record Offer(Transaction transaction, Executor loop, CompletableFuture<Admission> answer) {

        /** A large transaction counts as several, because no budget of request bodies covers single ones. */
        int places() {
            return Math.ceilDiv(transaction.size(), CoinTransaction.MAX_BYTES);
        }

        static int places(List<Offer> offers) {
            int places = 0;
            for (Offer offer : offers) {
                places += offer.places();
            }
            return places;
        }

        /** Completes on the event loop, so that the writer does not build the response. */
        void complete(Admission admission) {
            loop.execute(() -> answer.complete(admission));
        }

        void fail(Throwable cause) {
            loop.execute(() -> answer.completeExceptionally(cause));
        }
    }

    private final WriterThread writer;
    private final Intake intake;
    private final BiConsumer<Transaction, Consumer<Trial>> trials;
    private final ConcurrentLinkedQueue<Offer> offers = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicBoolean handoverAsked = new AtomicBoolean();

    /** Validates transactions on the writer thread. */
    @FunctionalInterface
    public interface Intake {

        /**
         * Offers transactions.
         *
         * @param whenDone called once with one answer per transaction in the same order, within this call or later
         */
        void submit(List<Transaction> transactions, Consumer<List<Admission>> whenDone);
    }

    /**
     * Creates a queue in front of the writer.
     *
     * @param trials performs a dry run on the writer thread and reports the result once
     */
    public SubmissionQueue(WriterThread writer, Intake intake, BiConsumer<Transaction, Consumer<Trial>> trials) {
        this.writer = writer;
        this.intake = intake;
        this.trials = trials;
    }

    @Override
    public CompletionStage<Admission> submit(Transaction transaction, Executor loop) {
        Offer offer = new Offer(transaction, loop, new CompletableFuture<>());
        enter(offer.places());
        offers.add(offer);
        if (handoverAsked.compareAndSet(false, true)) {
            loop.execute(this::askForHandover);
        }
        return offer.answer();
    }

    @Override
    public CompletionStage<List<Admission>> submitAll(List<Transaction> transactions, Executor answering) {
        if (transactions.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        enter(transactions.size());
        CompletableFuture<List<Admission>> answer = new CompletableFuture<>();
        Handover handover = new Handover(
                transactions,
                transactions.size(),
                admissions -> answer.completeAsync(() -> admissions, answering),
                answer::completeExceptionally);
        if (!writer.offer(handover::begin)) {
            handover.fail(cannotTake());
        }
        return answer;
    }

    @Override
    public CompletionStage<Trial> tryOut(Transaction transaction) {
        enter(1);
        CompletableFuture<Trial> answer = new CompletableFuture<>();
        CompletionStage<Trial> told = answer.whenComplete((trial, failure) -> waiting.decrementAndGet());
        Runnable task = () -> {
            try {
                trials.accept(transaction, trial -> answer.completeAsync(() -> trial));
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
                throw e;
            }
        };
        if (!writer.offer(task)) {
            answer.completeExceptionally(cannotTake());
        }
        return told;
    }

    /** How many wait for an answer. From any thread. */
    public int waiting() {
        return waiting.get();
    }

    /** Callers are event loops and must not block, so they are refused when the writer's queue is full. */
    private void askForHandover() {
        if (!writer.offer(this::handOver)) {
            // Clear the flag before draining the queue, so that an offer that arrived meanwhile is also refused here.
            handoverAsked.set(false);
            List<Offer> refused = takeOffers(Integer.MAX_VALUE);
            waiting.addAndGet(-Offer.places(refused));
            ProblemException why = cannotTake();
            refused.forEach(offer -> offer.fail(why));
        }
    }

    private void handOver() {
        // Cleared before the queue is emptied: an offer that comes meanwhile asks again.
        handoverAsked.set(false);
        List<Offer> batch = takeOffers(MAX_TOGETHER);
        if (batch.isEmpty()) {
            return;
        }
        if (batch.size() == MAX_TOGETHER && handoverAsked.compareAndSet(false, true)) {
            askForHandover();
        }
        List<Transaction> transactions = new ArrayList<>(batch.size());
        batch.forEach(offer -> transactions.add(offer.transaction()));
        new Handover(
                        transactions,
                        Offer.places(batch),
                        admissions -> answer(batch, admissions),
                        failure -> batch.forEach(offer -> offer.fail(failure)))
                .begin();
    }

    private List<Offer> takeOffers(int most) {
        List<Offer> taken = new ArrayList<>();
        while (taken.size() < most) {
            Offer offer = offers.poll();
            if (offer == null) {
                break;
            }
            taken.add(offer);
        }
        return taken;
    }

    private static void answer(List<Offer> batch, List<Admission> admissions) {
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i).complete(admissions.get(i));
        }
    }

    private void enter(int count) {
        if (waiting.addAndGet(count) > MAX_WAITING) {
            waiting.addAndGet(-count);
            throw new ProblemException(
                    RejectionReason.NOT_READY,
                    "more than " + MAX_WAITING + " submitted transactions are waiting to be checked: try again later");
        }
    }

    private ProblemException cannotTake() {
        return writer.isRunning()
                ? new ProblemException(RejectionReason.NOT_READY, "this node is overloaded: try again later")
                : new ProblemException(RejectionReason.SHUTTING_DOWN, "this node is stopping: use another node");
    }

    /** A batch handed to the writer. It stops counting as waiting exactly once, whatever the outcome. */
    private final class Handover {

        private final List<Transaction> transactions;
        private final int places;
        private final Consumer<List<Admission>> answered;
        private final Consumer<Throwable> failed;
        private final AtomicBoolean ended = new AtomicBoolean();

        Handover(
                List<Transaction> transactions,
                int places,
                Consumer<List<Admission>> answered,
                Consumer<Throwable> failed) {
            this.transactions = transactions;
            this.places = places;
            this.answered = answered;
            this.failed = failed;
        }

        /** On the writer. */
        void begin() {
            try {
                intake.submit(transactions, this::answer);
            } catch (RuntimeException e) {
                fail(e);
                throw e;
            }
        }

        private void answer(List<Admission> admissions) {
            if (end()) {
                answered.accept(admissions);
            }
        }

        void fail(Throwable cause) {
            if (end()) {
                failed.accept(cause);
            }
        }

        private boolean end() {
            if (!ended.compareAndSet(false, true)) {
                return false;
            }
            waiting.addAndGet(-places);
            return true;
        }
    }
}
