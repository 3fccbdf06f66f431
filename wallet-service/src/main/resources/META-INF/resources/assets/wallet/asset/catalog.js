// The network's assets, and those that a wallet holds. Both are empty on a network without assets.
import { get, query } from "../api.js";
import { say } from "../dom.js";
import { getFromNode, hasAssets } from "../network.js";

const PAGE = 100;

export async function loadAssetPage(after) {
  const none = { assets: [] };
  return hasAssets() ? getFromNode(`/assets${query({ limit: PAGE, after })}`, none) : none;
}

/** All pages, because a wallet's own asset can be on any of them. */
export async function loadAssets() {
  const assets = [];
  let page = {};
  do {
    page = await loadAssetPage(page.next);
    assets.push(...page.assets);
  } while (page.next);
  return { assets };
}

export function loadAsset(symbol) {
  return get(pathOf(symbol));
}

/** One entry for each account and asset of the wallet at a path, and whether the list is `complete`. */
export async function loadHoldingList(path, asset) {
  const none = { assets: [], complete: true };
  return hasAssets() ? getFromNode(`${path}/assets${query({ asset })}`, none) : none;
}

/** The same entries. The list may lack some, but never those of the `needed` symbols. */
export async function loadHoldings(path, needed = []) {
  const { assets, complete } = await loadHoldingList(path);
  if (complete) {
    return assets;
  }
  const exactly = await Promise.all(needed.map((symbol) => loadHoldingList(path, symbol)));
  return [...exactly.flatMap((list) => list.assets), ...assets.filter(({ symbol }) => !needed.includes(symbol))];
}

/** False if the asset of a holding is not transferable. */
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
