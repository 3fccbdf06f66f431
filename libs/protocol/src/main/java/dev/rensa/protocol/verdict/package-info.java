/// The results of validation: accepted, or rejected with a reason that the API, logs and peers share.
///
/// **Why verdicts are values.** A rejection carries one constant of `RejectionReason`. The constant also says
/// who is responsible: the sender (never retry, lower the peer's score), nobody yet (keep the data and ask
/// again), or this node (never blame the peer). Only decoders throw. Their exception has no stack trace,
/// because filling one in costs more than all other work of rejecting bad bytes.
@NullMarked
package dev.rensa.protocol.verdict;

import org.jspecify.annotations.NullMarked;
