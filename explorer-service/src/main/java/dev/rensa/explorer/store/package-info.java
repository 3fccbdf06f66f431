/// The SQLite or PostgreSQL database that the index and the history share: its migrations and the writer's lease.
///
/// **Several explorers can share a PostgreSQL database.** One holds a lease: a row that each of its writes
/// renews first and so locks. Another one takes the row after `rensa.explorer.lease` without a renewal. Only
/// the database's clock counts. An advisory lock would be released only when the server notices a lost machine,
/// which may take hours.
///
/// **A released migration is never edited.** A test compares each with its checksum. A database with unknown
/// tables ends the start with a message that says what to delete.
///
/// **Additions survive an older version.** The migrations `*.ddl` have their own history, which that version does not
/// see. It may write without them, so each addition checks itself: the database maintains the indexes, a mark of a
/// balance names its block, and the tables of assets name their last block.
@NullMarked
package dev.rensa.explorer.store;

import org.jspecify.annotations.NullMarked;
