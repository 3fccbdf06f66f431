package dev.rensa.node.app.report;

import dev.rensa.node.api.EventStream;
import dev.rensa.node.api.EventType;
import dev.rensa.node.member.MemberNames;
import dev.rensa.node.quorum.ValidatorEvents;
import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Vote;
import java.time.InstantSource;
import org.jboss.logging.Logger;

/** Reports validator events to the log, the event stream and the metrics. */
final class ValidatorReporter implements ValidatorEvents {
    private static final Logger LOG = Logger.getLogger(ValidatorReporter.class);

    private final EventStream stream;
    private final QuorumCounters counters;
    private final MemberNames names;
    private final InstantSource clock;

    ValidatorReporter(EventStream stream, QuorumCounters counters, MemberNames names, InstantSource clock) {
        this.names = names;
        this.stream = stream;
        this.counters = counters;
        this.clock = clock;
    }

    @Override
    public void slotMissed(long slot, PublicKey leader) {
        counters.slotMissed();
        LOG.debugf("Slot %d was skipped; its leader was %s", slot, names.describe(leader));
        publish(leader, slot, "missed");
    }

    @Override
    public void finalized(BlockHash block, long millis) {
        counters.blockFinal(millis);
    }

    @Override
    public void evidence(Vote one, Vote other) {
        LOG.errorf(
                "Validator %s contradicted itself in slot %d: it voted to %s %s and to %s %s. Its "
                        + "machine may be compromised, or its key is used twice. Remove it from the validators.",
                names.describe(one.validator()),
                one.statement().slot(),
                one.statement().kind(),
                one.statement().block(),
                other.statement().kind(),
                other.statement().block());
        publish(one.validator(), one.statement().slot(), "contradiction");
    }

    @Override
    public void keyUsedElsewhere(Vote vote) {
        LOG.errorf(
                "Another process votes with this node's key (slot %d). This node stops voting. Stop the other process,"
                        + " then restart this one.",
                vote.statement().slot());
        publish(vote.validator(), vote.statement().slot(), "key-used-elsewhere");
    }

    @Override
    public void historyMissing(PublicKey self, long fromSlot) {
        LOG.warnf(
                "This validator may have lost records of its votes. It votes again if the others reach slot %d"
                        + " without it. Otherwise it reports a standstill.",
                fromSlot);
        publish(self, fromSlot, "waiting");
    }

    private void publish(PublicKey validator, long slot, String state) {
        long now = clock.millis();
        stream.publish(EventType.VALIDATOR, () -> new NodeEvent.ValidatorChanged(now, validator.toHex(), slot, state));
    }
}
