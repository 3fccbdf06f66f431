// A keyboard for Japanese types 3001 as ３００１, and the API takes these for two references.
import { get, query } from "./api.js";

/** @import { components } from "wallet-api" */

/** The distance from an ASCII character to its full-width form. */
const FULL_WIDTH = 0xfee0;

/**
 * A typed reference with ASCII in place of full-width characters. The key of the hyphen also gives a long vowel mark.
 *
 * @param {string} text
 */
export function plainReference(text) {
  return text
    .replace(/[！-～\u3000]/g, (character) => character.normalize("NFKC"))
    .replace(/([0-9A-Za-z])[‐‑–−ーｰ](?=[0-9])/g, "$1-");
}

/**
 * The wallet that has a typed reference, in either width.
 *
 * @param {string} typed
 * @returns {Promise<components["schemas"]["WalletView"] | undefined>}
 */
export async function findByReference(typed) {
  const plain = plainReference(typed);
  const wide = plain.replace(/[!-~]/g, (character) => String.fromCharCode(character.charCodeAt(0) + FULL_WIDTH));
  for (const reference of new Set([typed, plain, wide])) {
    const { wallets } = await get(`/wallets${query({ reference })}`);
    if (wallets.length > 0) {
      return wallets[0];
    }
  }
  return undefined;
}
