// The terms of a hold in words. A leg is an amount of coins, or of one asset with one expiry date.
import { dayText } from "../days.js";
import { say, setText, timeText } from "../dom.js";
import { addressFact, textFact } from "../facts.js";
import { exact, sentence } from "../money.js";
import { symbol } from "../network.js";

/**
 * @import { components } from "wallet-api"
 * @import { Fact } from "../facts.js"
 * @typedef {Omit<components["schemas"]["WalletLegView"], "amount">} Leg
 * @typedef {Omit<components["schemas"]["WalletHoldView"], "held" | "price"> & {held: Leg, price?: Leg}} Hold
 * @typedef {"payer" | "payee"} Role
 */

export const DAY_SECONDS = 86_400;
const HOUR_SECONDS = 3600;

/**
 * The API's integer may be too long for a float, so the amount comes from the decimal text.
 *
 * @param {Leg} leg
 * @returns {bigint}
 */
export function amountOf(leg) {
  return exact(leg.quantity ?? leg.coins);
}

/**
 * @param {Leg} leg
 * @returns {string}
 */
export function unitOf(leg) {
  return leg.symbol ?? symbol();
}

/**
 * For example "120 POINT".
 *
 * @param {Leg} leg
 * @returns {string}
 */
export function legText(leg, amount = amountOf(leg)) {
  return sentence(amount, unitOf(leg));
}

/**
 * The expiry date of an asset in words. Coins have none.
 *
 * @param {Leg} leg
 * @returns {string}
 */
export function expiryText({ asset, lastDay }) {
  if (!asset) {
    return "";
  }
  return lastDay && lastDay !== "never" ? say("validThrough", dayText(lastDay)) : say("neverExpires");
}

/**
 * A duration in the largest unit that is exact, such as "7 days" or "90 minutes".
 *
 * @param {number} seconds
 * @returns {string}
 */
export function durationText(seconds) {
  const units = Object.entries({ day: DAY_SECONDS, hour: HOUR_SECONDS, minute: 60 });
  const [unit, size] = units.find(([, each]) => seconds % each === 0) ?? ["second", 1];
  return (seconds / size).toLocaleString(document.documentElement.lang, { style: "unit", unit, unitDisplay: "long" });
}

/**
 * @param {Hold} hold
 * @param {number} timeMillis the ledger time
 * @returns {boolean}
 */
export function isLate({ deadlineMillis = Infinity }, timeMillis) {
  return timeMillis > deadlineMillis;
}

/**
 * The page of an open hold.
 *
 * @param {string} path of the wallet
 * @param {Hold} hold
 * @returns {string}
 */
export function linkOf(path, hold) {
  return `#${path}/holds/${hold.id}`;
}

/**
 * The terms for a side that has to decide: what leaves its account, what it gets, and who the other side is.
 *
 * @param {Hold} hold
 * @param {Role} role
 * @param {Leg} [taken] what the payee takes
 * @returns {Fact[]}
 */
export function dealFacts(hold, role, taken = hold.held) {
  const { price } = hold;
  const legs =
    role === "payer"
      ? [heldFact(say(price ? "youPay" : "youReserve"), hold), price && legFact(say("youGet"), price)]
      : [price && legFact(say("youPay"), price), legFact(say("youGet"), taken), restFact(hold, taken)];
  const other = addressFact(say("counterparty"), role === "payer" ? hold.payee : hold.payer);
  return [...legs.filter((fact) => fact !== undefined), other, deadlineFact(hold)];
}

/**
 * The terms as a record, which reads the same for both sides.
 *
 * @param {Hold} hold
 * @param {Leg} [taken] what the payee takes
 * @returns {Fact[]}
 */
export function recordFacts(hold, taken) {
  const facts = [
    heldFact(say("heldAmount"), hold),
    hold.price && legFact(say("price"), hold.price),
    taken && !hold.price ? legFact(say("takenAmount"), taken) : undefined,
    taken && restFact(hold, taken),
    addressFact(say("payer"), hold.payer),
    addressFact(say("payee"), hold.payee),
    deadlineFact(hold),
  ];
  return facts.filter((fact) => fact !== undefined);
}

/**
 * @param {Hold} hold
 * @returns {Fact[]}
 */
export function memoFacts({ memo }) {
  return memo ? [textFact(say("memo"), memo)] : [];
}

/**
 * A request without an expiry date may leave the lot to the wallet, so it must not read "no expiry".
 *
 * @param {string} name
 * @param {Hold} hold
 * @returns {Fact}
 */
function heldFact(name, { id, held }) {
  return legFact(name, held, id || held.lastDay ? expiryText(held) : "");
}

/**
 * @param {Hold} hold
 * @param {Leg} taken
 * @returns {Fact | undefined}
 */
function restFact({ held }, taken) {
  const rest = amountOf(held) - amountOf(taken);
  return rest > 0n ? textFact(say("backToPayer"), legText(held, rest)) : undefined;
}

/**
 * @param {Hold} hold
 * @returns {Fact}
 */
function deadlineFact({ deadlineMillis, seconds }) {
  return seconds
    ? textFact(say("holdFor"), durationText(seconds))
    : textFact(say("holdUntil"), timeText(deadlineMillis));
}

/**
 * @param {string} name
 * @param {Leg} leg
 * @returns {Fact}
 */
function legFact(name, leg, expiry = expiryText(leg)) {
  return [
    name,
    (element) => {
      if (!element.firstElementChild) {
        element.append(document.createElement("strong"), " ", document.createElement("small"));
        element.classList.add("leg");
      }
      setText(element.firstElementChild, legText(leg));
      setText(element.lastElementChild, expiry);
    },
  ];
}
