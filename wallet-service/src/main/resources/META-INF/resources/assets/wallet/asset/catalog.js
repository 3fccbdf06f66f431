// The network's assets, and those that a wallet holds. Both are empty on a network without assets.
import { get, query } from "../api.js";
import { say } from "../dom.js";
import { getFromNode, hasAssets } from "../network.js";

const PAGE = 100;

export async function loadAssets(after) {
  const none = { assets: [] };
  return hasAssets() ? getFromNode(`/assets${query({ limit: PAGE, after })}`, none) : none;
}

export function loadAsset(symbol) {
  return get(pathOf(symbol));
}

/** One entry for each account and asset of the wallet at a path, and whether the list is `complete`. */
export async function loadHoldingList(path) {
  const none = { assets: [], complete: true };
  return hasAssets() ? getFromNode(`${path}/assets`, none) : none;
}

export async function loadHoldings(path) {
  return (await loadHoldingList(path)).assets;
}

/** False if the loaded assets show that a holding is not transferable. The wallet checks the others. */
export function maySend(holding, assets) {
  return !assets.some(({ id, definition }) => id === holding.asset && !definition.transferable);
}

/** The path of an asset, in the API and on the page. */
export function pathOf(symbol) {
  return `/assets/${encodeURIComponent(symbol)}`;
}

/** Options with the symbols that a wallet holds, and then with the others. */
export function choicesOf(holdings, assets) {
  const symbols = new Set([...holdings.map(({ symbol }) => symbol), ...assets.map(({ definition }) => definition.symbol)]);
  return Array.from(symbols, (symbol) => new Option(symbol, symbol));
}

export function requireAssets() {
  if (!hasAssets()) {
    throw new Error(say("noAssetRules"));
  }
}
