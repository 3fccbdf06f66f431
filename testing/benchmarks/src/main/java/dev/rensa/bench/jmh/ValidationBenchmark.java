package dev.rensa.bench.jmh;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.transaction.Transaction;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** A signature on one core, and a whole block from its bytes into a ledger in memory. Time a transaction. */
public class ValidationBenchmark extends Microbenchmark {

    private final byte[] encoded = Samples.block().toBytes();
    private final Transaction transaction = Samples.block().transactions().getFirst();

    /** A chain takes a block once; a signature needs none. */
    @State(Scope.Thread)
    public static class Ledger {

        private Chain chain = Samples.chain(new InMemoryStorage());

        @Setup(Level.Invocation)
        public void renew() {
            chain = Samples.chain(new InMemoryStorage());
        }
    }

    @Benchmark
    public boolean signature() {
        return transaction.isSignedFor(Samples.NETWORK);
    }

    @Benchmark
    @OperationsPerInvocation(Samples.TRANSACTIONS)
    public BlockOutcome connectBlock(Ledger ledger) {
        Block block = Block.decode(encoded);
        return ledger.chain.acceptBlock(block, block.header().timestampMillis());
    }
}
