// Operations on holds in the lists of payments and approvals. A hold is no payment, so each side has its own words, and an
// amount has a sign only if the reader has gained or lost it.
//
// Example: Ann reserves 5 RNS for a hotel, and the hotel takes 3.
// Ann reads "held for Hotel 5", and then "Hotel took 3 RNS of your hold, and the rest returned −3".
// The hotel reads "held for you by Ann 5", and then "taken from the hold of Ann +3".
import { say, setText } from "../dom.js";
import { fillFacts } from "../facts.js";
import { partyOf } from "../names.js";
import { amountOf, dealFacts, legText, linkOf, memoFacts, recordFacts, unitOf } from "./terms.js";

/**
 * @import { Hold, Leg } from "./terms.js"
 *
 * @typedef {object} Operation
 * @property {"hold" | "take" | "release"} kind
 * @property {Hold} hold
 * @property {Leg} [taken]
 * @property {boolean} [requested] whether it is not carried out
 * @property {string} [sender] of an own transfer
 *
 * @typedef {{sender: string, recipient: string}} Received the received payment; absent for own requests
 * @typedef {{size: bigint, symbol: string, sign: number}} Figure its sign is 0 if the reader neither gains nor loses
 */

/** The headings, without and with a price. */
const TITLES = {
  hold: ["hold", "offer"],
  take: ["holdSettled", "exchange"],
  release: ["holdReleased", "offerEnded"],
};

/**
 * The heading of a transfer or a received payment, if it has only operations on holds.
 *
 * @param {{operations?: Partial<Operation>[]}} payment
 * @returns {string | undefined}
 */
export function holdTitleOf({ operations = [] }) {
  const [first] = operations;
  return first?.kind && operations.every(({ hold }) => hold)
    ? say(TITLES[first.kind][first.hold?.price ? 1 : 0])
    : undefined;
}

/**
 * @param {Operation} operation
 * @param {Received} [received]
 * @returns {string}
 */
export function holdWords(operation, received) {
  const { kind, hold, requested, taken = hold.held } = operation;
  const [payer, payee] = [partyOf(hold.payer), partyOf(hold.payee)];
  if (kind === "release") {
    return releaseWords(operation, received);
  }
  if (received) {
    const ofTake = amountOf(taken) < amountOf(hold.held) ? "gotTakenPart" : "gotTaken";
    return kind === "hold"
      ? say(hold.price ? "gotOffer" : "gotHold", payer)
      : say(hold.price ? "gotAccepted" : ofTake, payee, legText(taken));
  }
  if (kind === "hold") {
    return hold.price ? say("didOffer", payee) : say(requested ? "toHold" : "didHold", payee);
  }
  return hold.price
    ? say(requested ? "toExchange" : "didExchange", payer)
    : say(requested ? "toTake" : "didTake", payer);
}

/**
 * The payee, the payer's wallet, an issuer or a stranger can send a release.
 *
 * @param {Operation} operation
 * @param {Received} [received]
 * @returns {string}
 */
function releaseWords({ hold, requested, sender }, received) {
  const isDeclined = Boolean(hold.price) && (received?.sender ?? sender) === hold.payee;
  if (requested) {
    return say(isDeclined ? "toDecline" : "toRelease", partyOf(hold.payer));
  }
  return (received?.recipient ?? sender) === hold.payer
    ? say(isDeclined ? "gotDeclined" : "gotReleased", partyOf(hold.payee))
    : say(isDeclined ? "didDecline" : "didRelease", partyOf(hold.payer));
}

/**
 * @param {Operation} operation
 * @param {Received} [received]
 * @returns {Figure[]}
 */
export function holdFigures({ kind, hold, taken = hold.held }, received) {
  /** @type {(leg: Leg | undefined, sign: number) => Figure[]} */
  const figure = (leg, sign) => (leg ? [{ size: amountOf(leg), symbol: unitOf(leg), sign }] : []);
  if (kind !== "take") {
    return figure(hold.held, 0);
  }
  return received ? [...figure(taken, -1), ...figure(hold.price, 1)] : [...figure(hold.price, -1), ...figure(taken, 1)];
}

/**
 * A request in one sentence, which says what leaves the account and who gets it.
 *
 * @param {Operation} operation
 * @returns {string}
 */
export function holdSummary({ kind, hold, taken = hold.held }) {
  const other = partyOf(kind === "hold" ? hold.payee : hold.payer);
  if (kind === "release") {
    return say("sumRelease", legText(hold.held), other);
  }
  if (!hold.price) {
    return say(kind === "hold" ? "sumHold" : "sumTake", legText(taken), other);
  }
  return kind === "hold"
    ? say("sumOffer", legText(hold.held), other, legText(hold.price))
    : say("sumExchange", legText(hold.price), other, legText(taken));
}

/**
 * Fills a copy of `item-hold-operation`.
 *
 * @param {{what: HTMLElement, open: HTMLAnchorElement, terms: HTMLElement}} item
 * @param {Operation} operation
 * @param {object} view
 * @param {Received} [view.received]
 * @param {string} [view.memo] the memo that the view shows already
 * @param {string} [view.path] of the wallet
 * @param {boolean} [view.deciding] whether the reader has to approve it
 */
export function fillHoldOperation(item, operation, { received, memo, path, deciding }) {
  const { kind, hold, taken, requested } = operation;
  setText(item.what, holdWords(operation, received));
  item.open.hidden = kind !== "hold" || Boolean(requested) || !path;
  item.open.href = linkOf(path ?? "", hold);
  const facts =
    deciding && kind !== "release"
      ? dealFacts(hold, kind === "hold" ? "payer" : "payee", taken)
      : recordFacts(hold, taken);
  fillFacts(item.terms, [...facts, ...(hold.memo === memo ? [] : memoFacts(hold))]);
}
