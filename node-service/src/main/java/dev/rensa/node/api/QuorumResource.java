package dev.rensa.node.api;

import dev.rensa.node.api.history.MissingBlocks;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.TransactionPosition;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Validators, certificates and receipts. */
public class QuorumResource implements QuorumApi {

    private final ValidatorControl validators;
    private final ChainView chain;

    QuorumResource(ValidatorControl validators, ChainView chain) {
        this.validators = validators;
        this.chain = chain;
    }

    @Override
    public ValidatorsView validators() {
        return validators.view();
    }

    @Override
    public CompletionStage<ValidatorsView> addValidator(String nodeKey, boolean force) {
        return validators.vote(RequestChecks.nodeKey(nodeKey), true, force).thenApply(_ -> validators.view());
    }

    @Override
    public CompletionStage<ValidatorsView> removeValidator(String nodeKey, boolean force) {
        return validators.vote(RequestChecks.nodeKey(nodeKey), false, force).thenApply(_ -> validators.view());
    }

    @Override
    public CompletionStage<ValidatorsView> resumeVoting(@Nullable String situation, boolean force) {
        if (situation == null && !force) {
            throw ProblemException.malformed(
                    "name the `situation` from GET /validators. With force=true instead, the validator checks nothing");
        }
        return validators.resume(Optional.ofNullable(situation)).thenApply(_ -> validators.view());
    }

    @Override
    public CompletionStage<ValidatorsView> armRules(int version, boolean force) {
        return validators.arm(version, force).thenApply(_ -> validators.view());
    }

    @Override
    public CompletionStage<ValidatorsView> disarmRules() {
        return validators.disarm().thenApply(_ -> validators.view());
    }

    @Override
    public byte[] certificates(long from) {
        if (from > 0 && from < chain.lowestHeight()) {
            throw MissingBlocks.at(chain, from);
        }
        ByteWriter page = new ByteWriter(Certificate.MAX_BYTES);
        validators.certificates(from).forEach(certificate -> certificate.write(page));
        return page.toBytes();
    }

    @Override
    public ReceiptDocument receipt(String text) {
        TransactionId id = TransactionId.fromHex(text);
        if (!validators.isPresent()) {
            throw RequestChecks.notFound("blocks of this network are mined and never final, so there are no receipts");
        }
        TransactionPosition position = chain.position(id)
                .orElseThrow(() -> MissingBlocks.notFound(
                        chain, "this node knows no final block that contains transaction " + id));
        Block block = chain.block(position.block()).orElseThrow(() -> MissingBlocks.at(chain, position.height()));
        return validators
                .receipt(block, position.index())
                .map(Receipt::toDocument)
                .orElseThrow(() -> new ProblemException(
                        RejectionReason.NOT_READY,
                        "this node does not have the proof for block " + position.height() + " yet: try again"));
    }
}
