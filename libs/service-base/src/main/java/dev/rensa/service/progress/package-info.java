/// One rule for all background work: a task is stalled if its last success or its oldest waiting item is too old.
///
/// The rule looks at results and not at errors, so it also finds work that hangs, is never started, or hides its
/// failures. Only a success, or the end of an item, resets an age. Ages use a monotonic clock and begin again with the
/// process.
///
/// Liveness is a separate question: a thread *hangs* only if it reports nothing at all, not even failures, while no
/// outage explains that. A restart therefore never answers an outage of the database.
@NullMarked
package dev.rensa.service.progress;

import org.jspecify.annotations.NullMarked;
