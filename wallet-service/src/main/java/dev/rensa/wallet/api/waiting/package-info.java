/// `Prefer: wait` (RFC 7240): responses that wait until a payment is final or has ended unpaid.
///
/// **A waiting request is a future in a set.** One thread looks for all of them, and only after some transfer has
/// changed. A till therefore costs no thread, and payments of other replicas count too.
@NullMarked
package dev.rensa.wallet.api.waiting;

import org.jspecify.annotations.NullMarked;
