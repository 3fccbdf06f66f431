package dev.rensa.node.joint;

import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The proposals that one peer has yet to get. The lock of {@link ProposalQueue} guards it. */
final class ProposalOutbox {

    /** About 90 payments in two seconds. A flood of proposals thus leaves the link to votes and blocks. */
    static final int BYTES_PER_TICK = 128 << 10;

    private final PeerLink link;
    private final NavigableSet<Queued> unsent = new TreeSet<>(Queued.BY_URGENCY);
    private int budgetBytes = BYTES_PER_TICK;

    ProposalOutbox(PeerLink link) {
        this.link = link;
    }

    void add(Queued entry) {
        unsent.add(entry);
    }

    void remove(Queued entry) {
        unsent.remove(entry);
    }

    void renewBudget() {
        budgetBytes = BYTES_PER_TICK;
    }

    /** Sends the most urgent ones, as far as the budget and the link allow. */
    void send() {
        while (budgetBytes > 0
                && !unsent.isEmpty()
                && link.send(new Message.SharedProposal(unsent.first().proposal()))) {
            budgetBytes -= unsent.removeFirst().bytes();
        }
    }
}
