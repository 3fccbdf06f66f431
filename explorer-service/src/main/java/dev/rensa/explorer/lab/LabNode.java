package dev.rensa.explorer.lab;

import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.LinkFaultRequest;
import dev.rensa.protocol.api.MineRequest;
import dev.rensa.protocol.api.MinedView;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.service.node.NodeRefusalException;
import java.util.Optional;

/**
 * A client for one node's lab. Commands use the admin key. Every call blocks for a bounded time. {@link
 * NodeRefusalException} contains the node's message.
 */
public interface LabNode extends AutoCloseable {

    LabView lab() throws NodeRefusalException;

    LabView disturb(LinkFaultRequest fault) throws NodeRefusalException;

    LabView heal(String nodeKey) throws NodeRefusalException;

    LabView healAll() throws NodeRefusalException;

    /** Lets its validator lie, or ends that. */
    LabView behave(ValidatorBehaviour behaviour) throws NodeRefusalException;

    /** Moves its ledger clock forward to a time. */
    void moveClock(long timeMillis) throws NodeRefusalException;

    void startMining() throws NodeRefusalException;

    /**
     * Stops the miner.
     *
     * @param forSeconds after what time it goes on by itself; never if empty
     */
    void stopMining(Optional<Long> forSeconds) throws NodeRefusalException;

    /** Mines at once; takes as long as the blocks take, two minutes at most. */
    MinedView mine(MineRequest request) throws NodeRefusalException;

    /** Frees the connections; later calls fail. */
    @Override
    void close();
}
