package dev.rensa.node.app;

import dev.rensa.node.api.LabControl;
import dev.rensa.node.app.thread.WriterThread;
import dev.rensa.node.lab.ActiveFault;
import dev.rensa.node.lab.Lab;
import dev.rensa.node.lab.LinkFault;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.quorum.LabClock;
import dev.rensa.node.quorum.QuorumNode;
import dev.rensa.node.quorum.ValidatorLab;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jboss.logging.Logger;

/** Runs lab commands on the writer thread, if the lab is enabled. */
final class LabSwitch implements LabControl {

    private static final Rejection OFF = new Rejection(
            RejectionReason.LAB_OFF,
            "the lab is disabled on this node: start it with rensa.lab.enabled=true, on a test " + "network only");

    private static final Logger LOG = Logger.getLogger(LabSwitch.class);

    private final Optional<Lab> lab;
    private final Optional<ValidatorLab> validator;
    private final Optional<QuorumNode> quorum;
    private final WriterThread writer;

    /**
     * Takes both parts of a lab.
     *
     * @param quorum empty on a network that mines
     */
    LabSwitch(Optional<Lab> lab, Optional<ValidatorLab> validator, Optional<QuorumNode> quorum, WriterThread writer) {
        this.lab = lab;
        this.validator = validator;
        this.quorum = quorum;
        this.writer = writer;
    }

    @Override
    public boolean enabled() {
        return lab.isPresent();
    }

    @Override
    public Map<NodeKey, ActiveFault> faults() {
        return lab.map(Lab::faults).orElse(Map.of());
    }

    @Override
    public CompletionStage<Void> disturb(List<NodeKey> keys, LinkFault fault, OptionalLong forMillis) {
        return order(it -> it.disturb(keys, fault, forMillis));
    }

    @Override
    public CompletionStage<Void> heal(NodeKey key) {
        return order(healing(it -> it.heal(key)));
    }

    @Override
    public CompletionStage<Void> healAll() {
        return order(healing(Lab::healAll));
    }

    @Override
    public Optional<ValidatorBehaviour> behaviour() {
        return validator.filter(ValidatorLab::isValidator).map(ValidatorLab::behaviour);
    }

    @Override
    public CompletionStage<Void> behave(ValidatorBehaviour behaviour) {
        requireQuorum();
        ValidatorLab present = validator.orElseThrow(() -> new ProblemException(OFF));
        if (!present.isValidator()) {
            throw new ProblemException(
                    RejectionReason.NOT_A_VALIDATOR,
                    "this node is not a validator: choose a validator (see /validators)");
        }
        return writer.call(() -> {
            LOG.warnf("The lab set this validator's behaviour to %s. A restart makes it honest.", behaviour.word());
            present.behave(behaviour);
            return null;
        });
    }

    @Override
    public CompletionStage<Void> moveClock(long timeMillis) {
        LabClock clock = requireQuorum().labClock().orElseThrow(() -> new ProblemException(OFF));
        return writer.call(() -> {
            LOG.warnf("The lab moves the ledger clock forward to %s.", Instant.ofEpochMilli(timeMillis));
            clock.moveTo(timeMillis);
            return null;
        });
    }

    private QuorumNode requireQuorum() {
        return quorum.orElseThrow(() -> new ProblemException(
                RejectionReason.NOT_FOUND, "this network has no validators: its blocks are mined (see /genesis)"));
    }

    private static Function<Lab, Optional<Rejection>> healing(Consumer<Lab> action) {
        return it -> {
            action.accept(it);
            return Optional.empty();
        };
    }

    private CompletionStage<Void> order(Function<Lab, Optional<Rejection>> action) {
        Lab present = lab.orElseThrow(() -> new ProblemException(OFF));
        return writer.call(() -> action.apply(present))
                .thenAccept(refusal -> refusal.ifPresent(why -> {
                    throw new ProblemException(why);
                }));
    }
}
