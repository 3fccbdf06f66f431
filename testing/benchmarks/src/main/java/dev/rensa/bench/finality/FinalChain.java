package dev.rensa.bench.finality;

import java.time.Duration;
import java.util.List;

/** Running validators whose blocks are final at once. They are numbered from 0. Closing stops them. */
public interface FinalChain extends AutoCloseable {

    /** The size of every measured network. */
    int VALIDATORS = 4;

    /** Takes the blocks of one validator, in their order. */
    interface FinalBlocks {
        void committed(long height, int transactions);
    }

    /** Reports each later block once the validator has stored and applied it. */
    void listen(int validator, FinalBlocks listener);

    /**
     * Sends one request. From any thread.
     *
     * @throws IllegalStateException unless the mempool accepts all transactions
     */
    void submit(int validator, List<byte[]> transactions);

    /** The transactions of a block. */
    List<byte[]> block(long height);

    /** The CPU time of all running validators together since their start. */
    Duration cpuTime();

    @Override
    void close();
}
