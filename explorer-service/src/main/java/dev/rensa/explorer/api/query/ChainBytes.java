package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.BlockStatusInfo;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexedBlock;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.protocol.api.TransactionProofView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.merkle.MerkleProof;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Blocks and transactions in their canonical bytes, and proofs over them. */
@ApplicationScoped
public class ChainBytes {

    private final ChainQueries queries;
    private final NodeQueries nodes;

    ChainBytes(ChainQueries queries, NodeQueries nodes) {
        this.queries = queries;
        this.nodes = nodes;
    }

    /** A whole block: from the index, or from a node if it is on another branch. */
    public Block block(BlockHash hash) {
        return queries.block(hash)
                .map(this::whole)
                .or(() -> nodes.block(hash))
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.UNKNOWN_BLOCK,
                        "Neither the index nor a node that was asked has a block " + hash + "."));
    }

    /** The header's 160 bytes in hexadecimal. */
    public String header(BlockHash hash) {
        return HexFormat.of()
                .formatHex(queries.block(hash)
                        .map(IndexedBlock::header)
                        .orElseGet(() -> block(hash).header())
                        .toBytes());
    }

    public List<String> transactionIds(BlockHash hash) {
        return block(hash).transactions().stream()
                .map(transaction -> transaction.id().toHex())
                .toList();
    }

    /** Whether a block is on the canonical chain, and which block follows it there. */
    public BlockStatusInfo status(BlockHash hash) {
        return queries.block(hash)
                .map(indexed -> new BlockStatusInfo(
                        true,
                        indexed.height(),
                        queries.blockAt(indexed.height() + 1)
                                .map(next -> next.hash().toHex())
                                .orElse(null)))
                .orElseGet(() -> new BlockStatusInfo(false, block(hash).height(), null));
    }

    /** A mined transaction's bytes. */
    public byte[] transaction(TransactionId id) {
        return mined(id).transaction().toBytes();
    }

    /** Proof that a block holds a transaction, checkable with the block's header alone. */
    public TransactionProofView proof(TransactionId id) {
        IndexedTransaction mined = mined(id);
        Block block = block(mined.block());
        List<TransactionId> ids =
                block.transactions().stream().map(Transaction::id).toList();
        MerkleProof proof = MerkleTree.prove(ids, mined.position());
        return new TransactionProofView(
                mined.transaction().id().toHex(),
                mined.block().toHex(),
                mined.height(),
                HexFormat.of().formatHex(block.header().toBytes()),
                proof.index(),
                proof.treeSize(),
                proof.path().stream().map(Hash::toHex).toList());
    }

    private Block whole(IndexedBlock indexed) {
        return new Block(
                indexed.header(),
                queries.transactionsIn(indexed.height(), 0, Block.MAX_TRANSACTIONS).stream()
                        .map(IndexedTransaction::transaction)
                        .toList());
    }

    private IndexedTransaction mined(TransactionId id) {
        Optional<IndexedTransaction> found = queries.transaction(id);
        return found.orElseThrow(() -> new ProblemException(
                ExplorerProblem.NOT_MINED,
                "No block of the canonical chain holds a transaction " + id + "; it may still be pending."));
    }
}
