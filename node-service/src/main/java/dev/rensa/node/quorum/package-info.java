/// The consensus of quorum networks: named validators agree on one block after another by votes
/// (docs/internals/protocol.md §11).
///
/// **The protocol is Simplex** (Chan and Pass, TCC 2023), with one difference. A validator does not build a new block
/// on a block that is notarized and not yet final. It proposes the same block again. So at most one block is undecided
/// at any time, every proposal is judged on the accounts of the newest final block, and no undo of blocks is needed.
/// Proposing a block again has the same effect on the votes as an empty block on top of it.
///
/// **An exhaustive search tests the voting rules on these classes,** and not on a model of them. The forks that it
/// found lay in details of `VotingPermit` and `OwnVotes` that a model would leave out
/// (docs/internals/voting-search.md).
///
/// **The rest of the node sees only final blocks.** {@link dev.rensa.node.quorum.QuorumNode} stands between the
/// connections and the node. It runs the votes and hands final blocks on. Sync, relay and snapshots work as on other
/// networks. {@link dev.rensa.node.quorum.CertifiedLink} sends the certificates that prove their headers.
///
/// **Blocks are pulled.** A validator rebuilds, validates and keeps only the blocks that a leader's vote or a
/// certificate names. So a flood of proposals costs one compact block of memory per peer, and no work.
///
/// **Validators ask for detours.** Passing on every vote or certificate would cost messages in a full mesh too. And a
/// certificate comes too late where the missing link is needed to form it.
///
/// **A first start is never inferred from a quorum of answers alone.** One of them can be a lie, and one can come from
/// a validator that has just started. The installation must say that the network is new. See `VotingPermit`.
///
/// **A confirmation names its situation.** Peers can change what a validator knows while its operator reads the
/// question. `OperatorQuestions` then refuses the answer.
///
/// **The time of a block proves that it is fresh.** A random number of the returning validator would need a field in
/// the header, and a liar could vote only for blocks without it. Every block has a time.
///
/// **A validator is a node key.** The handshake proves it, so links between validators are authenticated.
@NullMarked
package dev.rensa.node.quorum;

import org.jspecify.annotations.NullMarked;
