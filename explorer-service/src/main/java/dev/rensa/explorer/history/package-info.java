/// What the explorer saw and when, kept across restarts for a limited time.
///
/// **History consists of the events that pages received**, in the same order, plus the position of every node
/// once a minute. Collecting never waits for the database; events wait in bounded queues.
///
/// **One explorer writes, the others are ready to take over.** They keep the last minute of events in memory.
/// The right to write has a term number, which increases whenever another explorer may have written since.
/// Every write is bound to its term, so nothing is recorded twice.
///
/// **Each write of history deletes at least as much as it adds.** A periodic cleanup has a maximum rate, and
/// beyond that rate nothing would limit the tables.
@NullMarked
package dev.rensa.explorer.history;

import org.jspecify.annotations.NullMarked;
