/// The chain's storage on disk, in RocksDB.
///
/// **Why RocksDB.** It had the fastest synced writes of all compared stores (357,000 puts per second; LMDB
/// 68,000, SQLite 39,000). One write batch over several column families makes a block atomic.
///
/// **Durability.** The batch of a block is in RocksDB's log before anyone is told about it, so a crashed process
/// loses nothing. The log is flushed to the disk once after each move of the head. While the node is more than
/// 64 blocks behind, it is flushed once per 1,024 blocks or 16 MiB. A loss of power then costs only blocks that
/// can be downloaded again.
///
/// **A separate file records how much the disk has confirmed.** RocksDB reads its log up to the first damaged
/// record. After a loss of power that is right, because only the last records can be incomplete. But damage in
/// the middle would silently remove all later blocks. The file contains the number of the last synced change
/// and distinguishes the two cases.
@NullMarked
package dev.rensa.node.store;

import org.jspecify.annotations.NullMarked;
