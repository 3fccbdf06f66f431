package dev.rensa.node.join;

import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.peer.link.AnswersInOrder;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.verdict.Rejection;
import java.util.Optional;

/**
 * Answers the requests of nodes that join, and passes all other events on. The node's logic never sees a visitor: it
 * would send requests that stay unanswered, and count a validator as present. Writer thread only.
 */
public final class JoinServer implements PeerEvents {

    private final PeerEvents logic;
    private final AnswersInOrder answers;

    public JoinServer(PeerEvents logic, Invitations invitations, Timers timers, BackgroundWork work) {
        this.logic = logic;
        this.answers =
                new AnswersInOrder(timers, work::compute, (_, request) -> Optional.of(invitations.answer(request)));
    }

    @Override
    public void connected(PeerLink link) {
        if (!link.info().isVisitor()) {
            logic.connected(link);
        }
    }

    @Override
    public void received(PeerLink link, Message message) {
        if (message instanceof Message.GetInvitation || message instanceof Message.GetGenesisPage) {
            if (!answers.offer(link, message, _ -> true)) {
                AnswersInOrder.refuse(link);
            }
        } else if (!link.info().isVisitor()) {
            logic.received(link, message);
        }
    }

    @Override
    public void disconnected(PeerLink link, Rejection rejection) {
        answers.disconnected(link.key());
        if (!link.info().isVisitor()) {
            logic.disconnected(link, rejection);
        }
    }
}
