/// The stored form of payments and events.
///
/// | table | has |
/// |---|---|
/// | `sent` | one row per transfer: the columns that queries compare, a compressed record of the rest, and its steps |
/// | `received` | one row per received payment |
/// | `event_log` | one row per commit, such as a block's outcome. It gives the steps their event numbers |
/// | `sent_term`, `received_term` | further memos, counterparties and assets of the few payments that have several |
///
/// **Events and the usual sentences of a history are derived.** A row stays in its table for good, so one unique index
/// guards all idempotency keys, and no work is left for later.
///
/// **An event never changes.** Code that changes a value which events show must keep the former value, as `PaidPlan`
/// and the columns `received.watcher_…` do.
///
/// **Hashes, keys and ids are bytes.** The other tables have them as hexadecimal text. A join converts them with
/// `unhex`
/// and `hex`, which a migration defines for PostgreSQL.
@NullMarked
package dev.rensa.wallet.store.record;

import org.jspecify.annotations.NullMarked;
