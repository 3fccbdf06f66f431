/// `Prefer: wait` (RFC 7240): responses that wait until a payment is final or has ended unpaid.
///
/// **A waiting request is a future in a set.** The writer's commit completes the waits for its own transfers. One
/// thread polls the database for all other waits. A till therefore costs no thread, and payments of other replicas
/// count too.
@NullMarked
package dev.rensa.wallet.api.waiting;

import org.jspecify.annotations.NullMarked;
