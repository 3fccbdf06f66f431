package dev.rensa.node.api;

import dev.rensa.node.mempool.Admission;
import dev.rensa.node.mempool.Trial;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** A bounded queue of transactions from the API to the mempool. Thread-safe. */
public interface Submissions {

    /**
     * Offers a transaction. Those that an event loop reads in one turn are handed to the writer together.
     *
     * @param loop runs a task on the caller's event loop, after its current turn. The result completes there
     * @return the outcome of it; fails with a {@link ProblemException} when too many wait
     */
    CompletionStage<Admission> submit(Transaction transaction, Executor loop);

    /**
     * Offers a batch.
     *
     * @param answering where the result completes, so that the writer does not build the response
     * @return one answer per transaction, in order; fails with a {@link ProblemException} when too many wait
     */
    CompletionStage<List<Admission>> submitAll(List<Transaction> transactions, Executor answering);

    /**
     * Performs a dry run of a submission.
     *
     * @return the answer; fails with a {@link ProblemException} when too many wait
     */
    CompletionStage<Trial> tryOut(Transaction transaction);
}
