// A keyboard for Japanese types 3001 as ３００１. With `anyWidth`, the API takes these for one reference.
import { get, query } from "./api.js";

/** @import { components } from "wallet-api" */

/**
 * The wallet that has a typed reference.
 *
 * @param {string} reference
 * @returns {Promise<components["schemas"]["WalletView"] | undefined>}
 */
export async function findByReference(reference) {
  const { wallets } = await get(`/wallets${query({ reference, anyWidth: true })}`);
  return wallets[0];
}
