package dev.rensa.node.api;

import dev.rensa.node.api.history.MissingBlocks;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.TransactionPosition;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.protocol.api.ExplanationView;
import dev.rensa.protocol.api.TransactionProofView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.route.TransactionApi;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.merkle.MerkleProof;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import java.util.HexFormat;
import java.util.Optional;

/** Transactions, mined or waiting. */
public class TransactionResource implements TransactionApi {

    private final ChainView chain;
    private final Mempool mempool;
    private final ValidatorControl validators;
    private final Explanations explanations;

    TransactionResource(ChainView chain, Mempool mempool, ValidatorControl validators, Explanations explanations) {
        this.chain = chain;
        this.mempool = mempool;
        this.validators = validators;
        this.explanations = explanations;
    }

    @Override
    public TransactionView transaction(String text) {
        TransactionId id = TransactionId.fromHex(text);
        // Query the chain before and after the mempool, to find a transaction that is mined or abandoned in between.
        return mined(id).or(() -> waiting(id)).or(() -> mined(id)).orElseThrow(() -> unknown(id));
    }

    @Override
    public TransactionProofView transactionProof(String text) {
        TransactionId id = TransactionId.fromHex(text);
        TransactionPosition position = chain.position(id)
                .orElseThrow(() -> mempool.contains(id)
                        ? RequestChecks.notFound("transaction " + id + " is not mined yet, so it has no proof")
                        : unknown(id));
        Block block = chain.block(position.block()).orElseThrow(() -> unknown(id));
        MerkleProof proof = MerkleTree.prove(
                block.transactions().stream().map(Transaction::id).toList(), position.index());
        return new TransactionProofView(
                id.toHex(),
                block.hash().toHex(),
                block.height(),
                HexFormat.of().formatHex(block.header().toBytes()),
                proof.index(),
                proof.treeSize(),
                proof.path().stream().map(Hash::toHex).toList());
    }

    @Override
    public ExplanationView explainTransaction(String id) {
        return explanations.explain(id);
    }

    private Optional<TransactionView> waiting(TransactionId id) {
        return mempool.findPooled(id).map(pooled -> TransactionViews.waiting(pooled, prefix()));
    }

    private Optional<TransactionView> mined(TransactionId id) {
        return chain.position(id)
                .flatMap(position -> chain.block(position.block())
                        .map(block -> TransactionView.ofMined(
                                block.transactions().get(position.index()),
                                prefix(),
                                position.block(),
                                position.height(),
                                position.index(),
                                Math.max(1, chain.head().height() - position.height() + 1),
                                validators.isPresent())));
    }

    private String prefix() {
        return chain.genesis().addressPrefix();
    }

    private ProblemException unknown(TransactionId id) {
        return MissingBlocks.notFound(chain, "this node knows no transaction " + id + ", neither mined nor waiting");
    }
}
