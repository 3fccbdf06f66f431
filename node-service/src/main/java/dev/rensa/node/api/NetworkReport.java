package dev.rensa.node.api;

import dev.rensa.node.core.ClockReport;
import dev.rensa.node.snapshot.SnapshotProgress;
import dev.rensa.node.sync.SyncProgress;
import dev.rensa.protocol.api.PeersView.CandidateView;
import dev.rensa.protocol.api.PeersView.PeerView;
import dev.rensa.protocol.api.member.MembersView;
import dev.rensa.protocol.api.member.MembersView.MembershipView;
import java.util.List;
import java.util.Optional;

/** The node's information about other nodes. Thread-safe. */
public interface NetworkReport {

    SyncProgress progress();

    /** The state of this node's clock. */
    ClockReport clock();

    /** The progress of the snapshot join. */
    SnapshotProgress snapshot();

    /** The limit on connections. */
    int maxPeers();

    /** The number of connected peers. */
    int connected();

    List<PeerView> peers();

    MembersView members();

    /** Whether the members admit this node; empty if it has no list and nobody refuses it. */
    Optional<MembershipView> membership();

    /** Addresses that discovery found, each with why it is or is not a peer. */
    List<CandidateView> candidates();
}
