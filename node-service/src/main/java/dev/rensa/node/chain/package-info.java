/// The ledger of one node: header tree, validation, fork choice, accounts and undo records.
///
/// **The logic has no clock, randomness, threads, sockets or disk.** They are passed in. The simulation runs
/// dozens of nodes in one thread with a virtual clock, and replays every run from its seed. The same holds for
/// `gossip`, `sync`, `mempool` and `core`.
///
/// **Headers must show enough work to be stored.** A valid header can cost as little as the easiest target
/// asks, and would stay on disk for ever. Headers of a branch that ends more than 144 blocks of current work
/// below the head are first checked in memory. If the branch shows enough work, they are requested again and
/// must be the same. The limit counts from the head, not from the best header; otherwise a miner that withholds
/// bodies could block honest headers. Branches that fork deeper than `max-reorg-depth` are rejected before they
/// are stored. They raise an alert only if they have more work. A new node has no head to compare with and
/// accepts what it gets.
///
/// **A block that this node has finalized or mined takes a short way,** unless another one competes with it.
/// `NextBlock` stores it with one write, and reuses the execution for a vote. It still syncs before listeners are told.
/// The votes would bring a lost final block back, but a wallet would first see the ledger shrink.
///
/// **Undo records live as long as a reorganisation can need them.** Connecting a block removes up to four older
/// records, so a lowered `max-reorg-depth` takes effect in small steps. A quorum network keeps those of three
/// checkpoint intervals, from which a restarted node rebuilds the states that it serves.
///
/// **Old blocks are first given up, and then deleted.** One small write moves the base, and readers see nothing below
/// it from then on. The rows go in steps of a few milliseconds, so a backlog never holds up the consensus. Nothing is
/// deleted before rules 3, because an earlier release must be able to open the store until then.
///
/// **State roots are computed in the background.** At a checkpoint block the writer takes a snapshot of the
/// store and continues. Another thread hashes the buckets that changed since the last checkpoint, and has a
/// whole interval for it. A block that needs a missing root waits in the store, and so does the miner's
/// template. After a crash, the node returns to the last checkpoint with a root and applies the following blocks
/// again.
///
/// **A long reorganisation is announced only when it is complete.** It may pause for state roots while its
/// branch still has less work. Until then the tip is not announced and nothing is mined on it.
///
/// **Only proven work makes a node unready.** A node that is behind the best valid header neither mines nor
/// reports ready. A height that peers merely claim is shown as the target and has no other effect; otherwise
/// anyone could stop a network's miners.
///
/// **Only the bodies of connected blocks are served.** A stored block may still turn out to be invalid, and a
/// node that had relayed it would be blamed.
@NullMarked
package dev.rensa.node.chain;

import org.jspecify.annotations.NullMarked;
