// The rule for which failures of a payment are certain. The wallet's page and the till share it.

/**
 * @typedef {object} Failure what a call of the API throws
 * @property {number} [status]
 * @property {string} [code] the wallet's problem code
 * @property {boolean} [unsure] false only if the wallet itself has refused the call
 */

/** These refusals say that the wallet has a request with the same idempotency key or order number. */
const TAKEN = ["idempotency-key-reused", "order-taken", "order-undone", "order-paid"];

/** These refusals concern the caller or the service, and not what was asked for. */
const OF_ACCESS = [401, 403, 423, 429];

/**
 * Whether a failure ends a request. The refusal of a repetition does not, because it says nothing about the first attempt.
 *
 * @param {Failure} failure
 * @param {boolean} inDoubt whether an earlier attempt got no certain answer
 * @returns {boolean}
 */
export function endsRequest(failure, inDoubt) {
  // The status of a standstill is 503, but the wallet has stored nothing.
  return inDoubt ? isTaken(failure) : failure.unsure === false || failure.code === "standstill";
}

/**
 * @param {Failure} failure
 * @returns {boolean}
 */
export function isTaken(failure) {
  return TAKEN.includes(failure.code ?? "");
}

/**
 * Whether the wallet has refused what was asked for, so that only another request can succeed.
 *
 * @param {Failure} failure
 * @returns {boolean}
 */
export function refusesContent(failure) {
  return failure.unsure === false && !OF_ACCESS.includes(failure.status ?? 0);
}
