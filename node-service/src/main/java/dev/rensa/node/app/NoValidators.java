package dev.rensa.node.app;

import dev.rensa.node.api.ValidatorControl;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The validator control of a proof-of-work network, which has no validators. */
final class NoValidators implements ValidatorControl {

    @Override
    public boolean isPresent() {
        return false;
    }

    @Override
    public boolean isValidator() {
        return false;
    }

    @Override
    public Optional<FinalityView> finality(BlockEntry block) {
        return Optional.empty();
    }

    @Override
    public ValidatorsView view() {
        throw refusal();
    }

    @Override
    public Optional<Certificate> certificate(BlockHash block) {
        return Optional.empty();
    }

    @Override
    public List<Certificate> certificates(long from) {
        throw refusal();
    }

    @Override
    public Optional<Receipt> receipt(Block block, int index) {
        return Optional.empty();
    }

    @Override
    public CompletionStage<Void> vote(NodeKey node, boolean shouldBeValidator, boolean isForced) {
        throw refusal();
    }

    @Override
    public Optional<StandstillView> standstill() {
        return Optional.empty();
    }

    @Override
    public CompletionStage<Void> resume(Optional<String> situation) {
        throw refusal();
    }

    @Override
    public CompletionStage<Void> arm(int rules, boolean isForced) {
        throw refusal();
    }

    @Override
    public CompletionStage<Void> disarm() {
        throw refusal();
    }

    private static ProblemException refusal() {
        return new ProblemException(
                RejectionReason.NOT_FOUND, "this network has no validators: its blocks are mined (see /genesis)");
    }
}
