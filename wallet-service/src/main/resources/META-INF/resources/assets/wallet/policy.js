// What a wallet's limits mean for a payment, so that a confirmation promises only what will happen. The wallet decides.
import { get } from "./api.js";
import { say } from "./dom.js";
import { textFact } from "./facts.js";
import { exact, sentence } from "./money.js";
import { status, symbol } from "./network.js";

/**
 * @import { components } from "wallet-api"
 * @import { Fact } from "./facts.js"
 *
 * @typedef {components["schemas"]["PolicyView"]} Policy
 * @typedef {{amount: bigint, symbol: string}} Cost an exact amount of the coin or of an asset
 */

/**
 * @param {Policy} policy
 * @param {string} unit the symbol of the coin or of an asset
 * @param {"maxTransfer" | "maxDay" | "approvalAbove"} name
 * @returns {bigint | undefined}
 */
function limitOf(policy, unit, name) {
  if (unit === symbol()) {
    const mon = policy[name];
    return mon === undefined ? undefined : BigInt(mon);
  }
  const quantity = policy.assets?.find((asset) => asset.symbol === unit)?.[name];
  return quantity === undefined ? undefined : exact(quantity);
}

/**
 * The limit that a cost exceeds, in words. Empty if there is none.
 *
 * @param {Policy} policy
 * @param {Cost} cost
 * @param {Parameters<typeof limitOf>[2]} name
 * @returns {string}
 */
export function exceeded(policy, cost, name) {
  const limit = limitOf(policy, cost.symbol, name);
  return limit !== undefined && cost.amount > limit ? sentence(limit, cost.symbol) : "";
}

/**
 * Why the wallet would refuse a cost even with an approval. Empty if the page knows no cause.
 *
 * @param {Policy} policy
 * @param {Cost} cost
 * @returns {string}
 */
export function limitProblem(policy, cost) {
  const limit = exceeded(policy, cost, "maxTransfer") || exceeded(policy, cost, "maxDay");
  return limit && say("aboveLimit", limit);
}

/**
 * @param {Policy} policy
 * @param {string} address
 * @returns {string}
 */
export function recipientProblem({ recipients = [] }, address) {
  return recipients.length > 0 && !recipients.includes(address) ? say("notAllowedRecipient") : "";
}

/**
 * The row of a confirmation that announces an approval, if one is needed. It throws if a limit forbids the request.
 *
 * @param {string} walletId
 * @param {Cost[]} costs without the fee
 * @returns {Promise<Fact[]>}
 */
export async function approvalFacts(walletId, costs) {
  if (costs.length === 0) {
    return [];
  }
  /** @type {Policy} */
  const policy = await get(`/wallets/${encodeURIComponent(walletId)}/policy`);
  const fee = BigInt(status().network.minimumFee);
  const all = costs.map((cost) => (cost.symbol === symbol() ? { ...cost, amount: cost.amount + fee } : cost));
  const problem = all.map((cost) => limitProblem(policy, cost)).find(Boolean);
  if (problem) {
    throw new Error(problem);
  }
  const waits = all.some((cost) => exceeded(policy, cost, "approvalAbove"));
  return waits ? [textFact(say("approvalFact"), say("approvalFirst"))] : [];
}
