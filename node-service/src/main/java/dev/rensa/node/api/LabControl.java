package dev.rensa.node.api;

import dev.rensa.node.lab.ActiveFault;
import dev.rensa.node.lab.LinkFault;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.service.http.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** Controls the node's lab from any thread. Commands throw a {@link ProblemException} if the lab is disabled. */
public interface LabControl {

    /** Whether the lab is enabled. */
    boolean enabled();

    /** The active faults. */
    Map<NodeKey, ActiveFault> faults();

    /**
     * Disturbs links.
     *
     * @param forMillis how long; until they are healed if empty
     * @return fails with a {@link ProblemException} if nothing was done
     */
    CompletionStage<Void> disturb(List<NodeKey> keys, LinkFault fault, OptionalLong forMillis);

    CompletionStage<Void> heal(NodeKey key);

    CompletionStage<Void> healAll();

    /** How this node's validator behaves; empty without a lab, and if the node is not a validator. */
    Optional<ValidatorBehaviour> behaviour();

    /** Sets the behaviour of this node's validator. */
    CompletionStage<Void> behave(ValidatorBehaviour behaviour);

    /** Moves the ledger clock forward to this time. */
    CompletionStage<Void> moveClock(long timeMillis);
}
