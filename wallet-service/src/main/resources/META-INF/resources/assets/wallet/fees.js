// The fee and the waiting time of a payment, from the rates of GET /fees.
import { say } from "./dom.js";
import { getFromNode, status } from "./network.js";

const KIB = 1024n;
export const MAX_MEMO_BYTES = 256;

/** Null while there is no node. */
export function loadFees() {
  return getFromNode("/fees", null);
}

export function bytesOf(memo) {
  return new TextEncoder().encode(memo).length;
}

export function feeFor(fees, urgency, memo) {
  const { feePerKib } = fees.rates.find((rate) => rate.urgency === urgency);
  const fee = (BigInt(feePerKib) * BigInt(fees.transferBytes + bytesOf(memo)) + KIB - 1n) / KIB;
  return fee > BigInt(fees.minimumFee) ? fee : BigInt(fees.minimumFee);
}

/** Whether a faster payment costs more than a slower one. */
export function hasSpeeds(fees, memo) {
  return new Set(fees.rates.map(({ urgency }) => feeFor(fees, urgency, memo))).size > 1;
}

/** How long a payment with this fee probably needs to become final, in words. */
export function timeFor(fees, fee, memo) {
  if (status().standstill) {
    return say("timeStandstill");
  }
  const met = fees.rates.find((rate) => feeFor(fees, rate.urgency, memo) <= fee);
  const confirmingMillis = (status().confirmations - 1) * fees.spacingMillis;
  return say(met ? "timeAbout" : "timeOver", duration((met ?? fees.rates.at(-1)).expectedMillis + confirmingMillis));
}

function duration(millis) {
  const [unit, size] = millis < 120_000 ? ["second", 1000] : millis < 7_200_000 ? ["minute", 60_000] : ["hour", 3_600_000];
  return Math.ceil(millis / size).toLocaleString(document.documentElement.lang, { style: "unit", unit, unitDisplay: "long" });
}
