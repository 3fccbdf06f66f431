package dev.rensa.node.simulation;

import dev.rensa.node.peer.message.Message;
import java.util.List;

/** What lies between the nodes. It has no key, so on a plain link it can change only what is not signed. */
interface Wire {

    Wire HONEST = (message, _, _) -> List.of(message);

    /** What arrives in place of a message. */
    List<Message> carry(Message message, SimulatedNode from, SimulatedNode to);

    /** What it adds to the times in pings. */
    default long pingErrorMillis() {
        return 0;
    }
}
