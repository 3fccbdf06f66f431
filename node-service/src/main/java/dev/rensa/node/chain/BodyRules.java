package dev.rensa.node.chain;

import dev.rensa.node.chain.block.CheckedBlock;
import dev.rensa.node.chain.block.PreparedBlock;
import dev.rensa.node.chain.block.UncheckedBlock;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The rules for a block body that do not depend on accounts. */
final class BodyRules {
    private final Genesis genesis;
    private final int networkId;

    BodyRules(Genesis genesis, int networkId) {
        this.genesis = genesis;
        this.networkId = networkId;
    }

    /**
     * R-B1: the header's transactionsRoot commits to the body. A body that does not match says nothing about the
     * header: another peer may have the right one.
     */
    static Optional<Rejection> checkRoot(Block block) {
        if (block.computedRoot().equals(block.header().transactionsRoot())) {
            return Optional.empty();
        }
        return rejected(
                RejectionReason.WRONG_TRANSACTIONS_ROOT,
                "the " + block.transactions().size() + " transactions of block " + block.hash()
                        + " do not match the root in its header");
    }

    /** Reads a body and checks the rules that need no accounts. From any thread. */
    PreparedBlock prepare(UncheckedBlock unchecked) {
        List<Transaction> transactions;
        try {
            transactions = ByteReader.decodeAll(unchecked.body(), Block::readBody);
        } catch (MalformedException e) {
            return new PreparedBlock.Mismatched(unchecked.hash(), e.rejection());
        }
        return prepare(new Block(unchecked.header(), transactions), unchecked::body);
    }

    /** Validates a block that this node rebuilt. From any thread. */
    PreparedBlock prepare(Block block) {
        return prepare(block, () -> Records.encodeBody(block));
    }

    private PreparedBlock prepare(Block block, Supplier<byte[]> body) {
        return checkRoot(block)
                .<PreparedBlock>map(why -> new PreparedBlock.Mismatched(block.hash(), why))
                .or(() -> check(block).map(why -> new PreparedBlock.Broken(block.hash(), why)))
                .orElseGet(() -> new PreparedBlock.Valid(new CheckedBlock(block, body.get())));
    }

    /** The rules of a body that matches its header. One that breaks them makes the block invalid for ever. */
    Optional<Rejection> check(Block block) {
        // R-B2: the transactions fit into the genesis' limit.
        if (block.transactionBytes() > genesis.maxBlockBytes()) {
            return rejected(
                    RejectionReason.BLOCK_TOO_LARGE,
                    "the transactions take " + block.transactionBytes() + " bytes; the genesis allows "
                            + genesis.maxBlockBytes());
        }
        List<Transaction> transactions = block.transactions();
        Set<TransactionId> ids = HashSet.newHashSet(transactions.size());
        for (int i = 0; i < transactions.size(); i++) {
            Transaction transaction = transactions.get(i);
            // R-B3: no transaction appears twice in a block.
            if (!ids.add(transaction.id())) {
                return rejected(
                        RejectionReason.DUPLICATE_TRANSACTION,
                        "transaction " + i + " (" + transaction.id() + ") appears twice in this block");
            }
            Optional<Rejection> rejection = check(transaction, i, block.header());
            if (rejection.isPresent()) {
                return rejection;
            }
        }
        return Optional.empty();
    }

    private Optional<Rejection> check(Transaction transaction, int index, BlockHeader header) {
        // R-T2: the transaction is made for this network.
        if (transaction.networkId() != networkId) {
            return invalid(
                    index,
                    transaction,
                    RejectionReason.WRONG_NETWORK,
                    "it has network id %08x, this network has %08x".formatted(transaction.networkId(), networkId));
        }
        // R-T6: its deadline has not passed.
        if (transaction.isExpiredAt(header.height(), header.timestampMillis())) {
            return invalid(
                    index,
                    transaction,
                    RejectionReason.EXPIRED,
                    "it is valid until " + transaction.deadline() + ", the block has height " + header.height());
        }
        // R-T5: it pays the genesis' minimum fee.
        if (transaction.fee().isLessThan(genesis.minimumFee())) {
            return invalid(
                    index,
                    transaction,
                    RejectionReason.FEE_BELOW_MINIMUM,
                    "its fee is " + transaction.fee() + ", the genesis requires " + genesis.minimumFee());
        }
        return Optional.empty();
    }

    private static Optional<Rejection> invalid(int index, Transaction transaction, RejectionReason why, String detail) {
        return Optional.of(StateTransition.invalidTransaction(index, transaction, new Rejection(why, detail)));
    }

    static Optional<Rejection> rejected(RejectionReason reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }
}
