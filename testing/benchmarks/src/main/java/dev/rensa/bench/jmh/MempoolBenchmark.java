package dev.rensa.bench.jmh;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.mempool.MempoolLimits;
import dev.rensa.node.mempool.MempoolListener;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;

/** Admitting a block's worth of transactions whose signatures hold, and choosing them for a block. Time a transaction. */
public class MempoolBenchmark extends Microbenchmark {

    private static final MempoolListener NO_LISTENER = new MempoolListener() {
        @Override
        public void admitted(Transaction transaction, boolean pending) {}

        @Override
        public void evicted(Transaction transaction, RejectionReason reason) {}
    };

    private final List<Transaction> transactions = Samples.block().transactions();
    private final Chain chain = Samples.chain(new InMemoryStorage());
    private final Mempool full = filled();

    @Benchmark
    @OperationsPerInvocation(Samples.TRANSACTIONS)
    public Mempool admit() {
        return filled();
    }

    @Benchmark
    @OperationsPerInvocation(Samples.TRANSACTIONS)
    public List<Transaction> select() {
        return full.select(Samples.BLOCK_BYTES);
    }

    private Mempool filled() {
        Mempool mempool = new Mempool(chain, MempoolLimits.DEFAULT, NO_LISTENER);
        for (Transaction transaction : transactions) {
            mempool.admit(transaction, 0);
        }
        return mempool;
    }
}
