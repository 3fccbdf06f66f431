package dev.rensa.node.quorum;

import dev.rensa.node.chain.TestNetwork;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.work.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A link without a connection. It keeps the messages that are sent. */
class RecordingLink implements PeerLink {

    final List<Message> sent = new ArrayList<>();

    @Override
    public PeerInfo info() {
        NodeKey key = new NodeKey(TestNetwork.account(1));
        PeerAddress address = new PeerAddress("127.0.0.1", 7400);
        return new PeerInfo(key, "", "", true, address, Optional.of(address), 0, BlockHash.ZERO, Work.ZERO);
    }

    @Override
    public boolean send(Message message) {
        return sent.add(message);
    }

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public boolean isPaused() {
        return false;
    }

    @Override
    public void disconnect(Rejection rejection) {}

    @Override
    public void penalise(int points, Rejection rejection) {}
}
