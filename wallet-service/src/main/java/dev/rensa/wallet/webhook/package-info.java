/// Signed notifications about transfers and payments, repeated until the receiver accepts them.
///
/// **A delivery is a row before it is a request.** The transaction that advances a webhook's position in the
/// log also writes the deliveries. After each request another transaction removes or reschedules them. One
/// replica at a time serves a webhook, so the order is kept. A kill can repeat a request, with the id that the
/// receiver already knows.
///
/// **A receiver of entries gets `gap` for a number without an event.** A database that went back plans such a delivery.
/// An entry that is announced again under a new number can leave one too. The receiver then rebuilds its sums.
@NullMarked
package dev.rensa.wallet.webhook;

import org.jspecify.annotations.NullMarked;
