/// The index and the history in SQLite or PostgreSQL.
///
/// **Several explorers can share a PostgreSQL database.** One holds a lease: a row that each of its writes
/// renews first and so locks. Another one takes the row after `rensa.explorer.lease` without a renewal. Only
/// the database's clock counts. An advisory lock would be released only when the server notices a lost machine,
/// which may take hours.
///
/// **One transaction contains a whole step of the index**: removed blocks, added blocks and the new position.
/// After a kill the index is consistent, only shorter.
///
/// **Each write of history deletes at least as much as it adds.** A periodic cleanup has a maximum rate, and
/// beyond that rate nothing would limit the tables.
///
/// **Lifetime totals are stored in two halves of 32 bits.** All payments of a busy account may add up to more
/// than 64 bits hold, and SQLite would silently continue with floating-point numbers.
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
