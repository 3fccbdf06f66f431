package dev.rensa.bench.jmh;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;

/** Bytes to transactions, which names them too, and back. Time a transaction. */
public class CodecBenchmark extends Microbenchmark {

    private final Block block = Samples.block();
    private final byte[] encoded = block.toBytes();
    private final byte[] one = block.transactions().getFirst().toBytes();

    @Benchmark
    public Transaction decodeTransaction() {
        return Transaction.decode(one);
    }

    @Benchmark
    @OperationsPerInvocation(Samples.TRANSACTIONS)
    public List<Transaction> decodeBlock() {
        return Block.read(new ByteReader(encoded)).transactions();
    }

    @Benchmark
    @OperationsPerInvocation(Samples.TRANSACTIONS)
    public byte[] encodeBlock() {
        return block.toBytes();
    }
}
