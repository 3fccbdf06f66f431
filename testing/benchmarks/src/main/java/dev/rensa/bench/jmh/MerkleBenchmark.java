package dev.rensa.bench.jmh;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.merkle.MerkleProof;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;

/** The root over a block's ids, and the proof of one of them. Time a transaction. */
public class MerkleBenchmark extends Microbenchmark {

    private final List<Transaction> transactions = Samples.block().transactions();
    private final List<TransactionId> ids =
            transactions.stream().map(Transaction::id).toList();

    @Benchmark
    @OperationsPerInvocation(Samples.TRANSACTIONS)
    public Hash root() {
        return Block.transactionsRoot(transactions);
    }

    @Benchmark
    @OperationsPerInvocation(Samples.TRANSACTIONS)
    public MerkleProof proof() {
        return MerkleTree.prove(ids, Samples.TRANSACTIONS / 2);
    }
}
