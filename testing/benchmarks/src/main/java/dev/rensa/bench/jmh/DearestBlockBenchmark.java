package dev.rensa.bench.jmh;

import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.SignatureVerifier;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.ExecutionResult;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * The time to decode, verify and apply 1 MiB of the transactions with the most signatures per byte, on one core. They
 * have no operations, and no key signs twice.
 */
@OutputTimeUnit(TimeUnit.MILLISECONDS)
public class DearestBlockBenchmark extends Microbenchmark {

    private static final int BLOCK_BYTES = 1 << 20;
    private static final BlockContext CONTEXT = new BlockContext(RulesVersion.JOINT, 0, "RNS");

    /** The keys of each joint sender, all of which sign. 0 stands for ordinary senders. */
    @Param({"0", "1", "15"})
    public int signers;

    private final StateOverlay funded = new StateOverlay(StateKey::absent);
    private byte[] encoded = {};

    @Setup
    public void sign() {
        List<Transaction> transactions = new ArrayList<>();
        do {
            int number = transactions.size();
            FundedAccount sender =
                    signers == 0 ? new FundedAccount(number) : FundedAccount.joint(number, signers, signers);
            funded.put(new AccountState(sender.publicKey(), Amount.ofCoins(1), 0));
            transactions.add(sender.operate(Samples.NETWORK, Amount.ZERO, List.of()));
        } while ((transactions.size() + 1) * transactions.getFirst().size() <= BLOCK_BYTES);
        encoded = new Block(Samples.block().header(), transactions).toBytes();
    }

    @Benchmark
    public Object checkBlock() {
        SignatureVerifier verifier = SignatureVerifier.forOneThread();
        StateOverlay state = new StateOverlay(funded);
        List<Transaction> transactions = Block.decode(encoded).transactions();
        for (Transaction transaction : transactions) {
            if (!transaction.isSignedFor(Samples.NETWORK, verifier)
                    || StateTransition.apply(transaction, CONTEXT, state) instanceof ExecutionResult.Rejected) {
                throw new IllegalStateException("a transaction of the block is invalid");
            }
        }
        return Block.transactionsRoot(transactions);
    }
}
