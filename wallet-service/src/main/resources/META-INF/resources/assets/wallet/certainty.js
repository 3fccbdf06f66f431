// The rule for which failures of a payment are certain. The wallet's page and the till share it.

/**
 * @typedef {object} Failure what a call of the API throws
 * @property {number} [status]
 * @property {string} [code] the wallet's problem code
 * @property {boolean} [unsure] false only if the wallet itself has refused the call
 */

/** These refusals say that the wallet has a request with the same idempotency key or order number. */
const TAKEN = ["idempotency-key-reused", "order-taken", "order-undone", "order-paid"];

/** The wallet gives these refusals only after it has looked for the idempotency key or the order number. */
const AFTER_KEY_LOOKUP = [
  ...TAKEN,
  "approval-refused",
  "approval-needed",
  "transfer-limit",
  "day-limit",
  "till-limit",
  "recipient-not-allowed",
  "insufficient-funds",
  "account-frozen",
  "not-member",
  "cap-exceeded",
  "last-day-passed",
  "symbol-taken",
  "not-issuer",
  "not-transferable",
  "not-controllable",
  "card-revoked",
  "refund-above-sale",
  "refunded-elsewhere",
  "sale-failed",
  "unknown-hold",
  "not-payee",
  "hold-not-late",
  "deadline-passed",
  "deadline-too-far",
  "insufficient-lot",
];

/** These refusals concern the caller or the service, and not what was asked for. */
const OF_ACCESS = [401, 403, 423, 429];

/**
 * Whether a failure ends a request. The refusal of a repetition does so only if the wallet has looked for the first attempt.
 *
 * @param {Failure} failure
 * @param {boolean} inDoubt whether an earlier attempt got no certain answer
 * @returns {boolean}
 */
export function endsRequest(failure, inDoubt) {
  if (inDoubt) {
    return AFTER_KEY_LOOKUP.includes(failure.code ?? "");
  }
  // The status of a standstill is 503, but the wallet has stored nothing.
  return failure.unsure === false || failure.code === "standstill";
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
