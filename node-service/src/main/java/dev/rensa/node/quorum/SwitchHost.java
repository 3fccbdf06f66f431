package dev.rensa.node.quorum;

import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.quorum.finality.VotingConsensus;
import dev.rensa.node.quorum.rules.ArmingSignal;
import dev.rensa.node.quorum.rules.RulesSwitch;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.quorum.Validators;
import java.util.List;
import java.util.function.LongSupplier;

/** Connects the switch of the rules to this node's key and peers. Writer thread only. */
record SwitchHost(QuorumNode.Self self, VotingConsensus consensus, QuorumPeers links, LongSupplier monotonicMillis)
        implements RulesSwitch.Host {

    @Override
    public PublicKey key() {
        return self.key();
    }

    @Override
    public Signature sign(byte[] hash) {
        return self.hashSigner().apply(hash);
    }

    @Override
    public Validators validators() {
        return consensus.state().validators();
    }

    @Override
    public List<PeerInfo> peers() {
        return links.infos();
    }

    @Override
    public void broadcast(List<ArmingSignal> signals) {
        links.sendToAll(new QuorumMessage.Armed(signals));
    }

    @Override
    public long nowMillis() {
        return monotonicMillis.getAsLong();
    }
}
