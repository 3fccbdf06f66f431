// Entries in words. An amount has a sign only if the account has gained or lost it.
import { say } from "./dom.js";
import { exact, show } from "./money.js";

/**
 * @typedef {object} Change
 * @property {string} kind
 * @property {string} [shownAs]
 * @property {string} quantity
 * @property {string} [heldQuantity]
 */

/** @type {Record<string, string>} */
const KINDS = {
  allocation: "rowAllocation",
  payment: "rowPayment",
  fee: "fee",
  reward: "rowReward",
  issue: "rowIssue",
  earning: "rowEarning",
  transfer: "rowTransfer",
  sale: "rowRedeem",
  "take-back": "rowTakeBack",
  reclaim: "rowReclaim",
  refund: "rowRefund",
  revoke: "rowRevoke",
  expiry: "rowExpiry",
  hold: "hold",
  take: "holdTaken",
  release: "rowHoldReturn",
  price: "rowPrice",
};

/**
 * The sentences that name the other side: for a gain, and for anything else.
 *
 * @type {Record<string, [string, string]>}
 */
const SENTENCES = {
  payment: ["fromWhom", "toWhom"],
  transfer: ["fromWhom", "toWhom"],
  sale: ["didRedeem", "didRedeem"],
  refund: ["gotRefund", "gotRefund"],
  hold: ["didHold", "didHold"],
  take: ["didTake", "paidFromHold"],
  release: ["gotReleased", "gotReleased"],
};

/**
 * What the account has gained or lost.
 *
 * @param {Change} entry
 * @returns {bigint}
 */
export function netOf({ quantity, heldQuantity = "0" }) {
  return exact(quantity) + exact(heldQuantity);
}

/**
 * @param {Change} entry
 * @returns {string}
 */
export function kindOf(entry) {
  const { kind, shownAs = kind } = entry;
  const key = kind === "take" && netOf(entry) < 0n ? "rowHoldPaid" : (KINDS[shownAs] ?? KINDS[kind]);
  return key ? say(key) : kind;
}

/**
 * @param {Change} entry
 * @param {string} [party] the name of the other side
 * @returns {string}
 */
export function wordsOf(entry, party) {
  const sentences = SENTENCES[entry.shownAs ?? entry.kind];
  if (!party) {
    return kindOf(entry);
  }
  return sentences ? say(sentences[netOf(entry) > 0n ? 0 : 1], party) : `${kindOf(entry)} · ${party}`;
}

/**
 * Shows the gain or loss, or else the amount that goes on hold or returns from it.
 *
 * @param {HTMLElement} element
 * @param {Change} entry
 * @param {string} symbol
 */
export function showChange(element, entry, symbol) {
  const [net, moved] = [netOf(entry), exact(entry.quantity)];
  if (net === 0n) {
    show(element, moved < 0n ? -moved : moved, symbol);
  } else {
    show(element, net, symbol, "+");
  }
  element.classList.toggle("in", net > 0n);
  element.classList.toggle("quiet", net === 0n);
}
