/// Starting from the accounts at a checkpoint instead of block 0, and serving such states to other nodes.
///
/// **Choosing the checkpoint.** With `rensa.sync.mode=snapshot` an empty node downloads headers, checks their
/// work, and selects the newest checkpoint whose committing header is at least 24 blocks deep (one interval on
/// networks with shorter intervals). It then downloads the accounts from all peers in parallel. Every bucket is
/// checked against the header before it is stored, so a dishonest peer can only waste time. Large buckets
/// arrive in parts of 16,384 accounts, each with its own proof, because anyone can make one bucket large with
/// many small transfers. The duration depends on the number of accounts, not on the length of the chain, except
/// for the headers.
///
/// **The base of such a node.** The base is at least one interval below the head. A reorganisation below it is
/// rejected and raises an alert, like one beyond `max-reorg-depth`. Older blocks are known only by their
/// headers. The API says so, and peers do not get their bodies.
///
/// **A proven base needs no earlier headers.** Under rules 3 a node that has joined, one that deletes old blocks and
/// one that was restored are the same case: the headers begin at a sealed checkpoint. `BaseSearch` runs beside the
/// download of headers and lets the chain jump ahead, so there is no waiting for proofs that may never come. What was
/// stored before the jump is deleted like any other old block. Only a node with a window, or one that is nearly empty,
/// gives up blocks for a jump.
///
/// **The first peers do not decide.** Blocks at the easiest target take seconds to make, and keys cost nothing.
/// Downloaded accounts become the ledger only after three seconds without a better branch, counted from the
/// first peer that the node dialled itself, or after ten if all peers connected from outside. The best branch
/// is checked again in the step that moves the head. Until then nothing is mined, and pushed blocks are only
/// stored. If a branch with more work that forks below the base appears later, the node is not ready until its
/// own branch has more work. An operator must decide which accounts are right.
///
/// **Claims delay a join for a minute at most.** The minute restarts only while headers of the past arrive. A
/// download that began within it may finish, as long as each answer comes in time and leads a whole page further.
///
/// **Slow peers cannot keep the requests.** All peers are asked for the bucket roots when the first does not deliver.
/// A free request for buckets goes to the peer that has held such requests for the shortest time.
///
/// **Who is banned.** A fast miner can make the best header commit to a wrong state, and a joining node cannot
/// detect that. Only a peer whose own tip is based on that header is banned for data that does not match it.
///
/// **An import completes, or is undone.** The imported accounts replace those of the genesis. Each chunk and
/// its progress are one write batch, and the new head is another, so a crash costs one chunk. During the import
/// the head does not move, nothing is mined and no transaction is accepted. If peers move to a newer
/// checkpoint, unchanged buckets stay. If connected peers deliver nothing for five minutes, the node restores
/// the accounts of the genesis and applies every block.
///
/// **States are snapshots of the store.** A node keeps two or more committed states, and the one that waits
/// for its header. A snapshot needs no copy; only data that is overwritten later stays on disk. After a restart
/// the node rebuilds these states in the background from its undo records and checks each against its stored
/// root. Otherwise a joining node could not start after all peers restarted together. The rebuild undoes at
/// most 200,000 account changes.
///
/// **A download keeps its state.** With fast blocks, a download can outlast several checkpoints. Changing
/// to each newer state would never end, because most buckets differ. A node therefore keeps up to four states
/// while peers request them, each for two hours at most.
@NullMarked
package dev.rensa.node.snapshot;

import org.jspecify.annotations.NullMarked;
