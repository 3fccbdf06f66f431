package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Vote;
import java.util.List;
import java.util.function.Consumer;

/** Stores evidence and forwards it to the other validators before notifying local listeners. Writer thread only. */
final class EvidenceKeeper implements ValidatorEvents {
    private final Evidence evidence;
    private final Consumer<QuorumMessage> others;
    private final ValidatorEvents events;

    EvidenceKeeper(Evidence evidence, Consumer<QuorumMessage> others, ValidatorEvents events) {
        this.evidence = evidence;
        this.others = others;
        this.events = events;
    }

    @Override
    public void evidence(Vote one, Vote other) {
        if (evidence.add(new Evidence.Pair(one, other))) {
            others.accept(new QuorumMessage.Votes(List.of(one, other)));
            events.evidence(one, other);
        }
    }

    @Override
    public void slotMissed(long slot, PublicKey leader) {
        events.slotMissed(slot, leader);
    }

    @Override
    public void finalized(BlockHash block, long millis) {
        events.finalized(block, millis);
    }

    @Override
    public void keyUsedElsewhere(Vote vote) {
        events.keyUsedElsewhere(vote);
    }

    @Override
    public void historyMissing(PublicKey self, long fromSlot) {
        events.historyMissing(self, fromSlot);
    }
}
