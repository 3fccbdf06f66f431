package dev.rensa.node.joint;

import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import java.util.HashSet;
import java.util.Set;

/** The proposals that one peer has yet to get. The lock of {@link ProposalQueue} guards it. */
final class ProposalOutbox {

    /** About 45 payments in two seconds. A flood of proposals thus leaves the link to votes and blocks. */
    static final int BYTES_PER_TICK = 64 << 10;

    private final PeerLink link;
    private final Set<Queued> waiting = new HashSet<>();
    private int budgetBytes = BYTES_PER_TICK;

    ProposalOutbox(PeerLink link) {
        this.link = link;
    }

    /** Sends a proposal now if the budget and the link allow that, and otherwise lets it wait. */
    void send(Queued entry) {
        if (budgetBytes > 0 && link.send(new Message.SharedProposal(entry.proposal()))) {
            budgetBytes -= entry.bytes();
            waiting.remove(entry);
        } else {
            waiting.add(entry);
        }
    }

    void sendLater(Queued entry) {
        waiting.add(entry);
    }

    void remove(Queued entry) {
        waiting.remove(entry);
    }

    /** Renews the budget, and sends the most urgent waiting ones. Half of the budget remains for new proposals. */
    void tick() {
        budgetBytes = BYTES_PER_TICK;
        for (Queued entry : waiting.stream().sorted(Queued.BY_URGENCY).toList()) {
            if (budgetBytes <= BYTES_PER_TICK / 2) {
                return;
            }
            send(entry);
        }
    }
}
