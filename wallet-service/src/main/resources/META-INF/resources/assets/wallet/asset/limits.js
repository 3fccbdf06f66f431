// The part of a wallet's limits that concerns assets.
import { copy, say, setText } from "../dom.js";
import { coins, exact, parseQuantity } from "../money.js";
import { loadAssets, loadHoldings } from "./catalog.js";
import { unreadable } from "./order.js";

export const LIMITS = ["maxTransfer", "maxDay", "approvalAbove"];

/** Returns `show(entries)`, and `read()`, which gives the entries for the API or throws what is wrong. */
export async function assetLimitsOf(parts, path) {
  const [holdings, { assets }] = await Promise.all([loadHoldings(path), loadAssets()]);
  const known = new Map([...holdings, ...assets.map(({ definition }) => definition)].map(({ symbol, decimals }) => [symbol, decimals]));
  const rows = new Map();
  const offer = () => {
    const others = [...known.keys()].filter((symbol) => !rows.has(symbol));
    parts.otherAssets.replaceChildren(...others.map((symbol) => new Option(symbol, symbol)));
    parts.addAsset.parentElement.hidden = others.length === 0;
    parts.assetLimits.hidden = others.length + rows.size === 0;
  };
  const add = (entry) => {
    const row = makeRow(entry, parts.approvalAbove.disabled);
    row.remove.addEventListener("click", () => {
      rows.delete(entry.symbol);
      row.root.remove();
      offer();
      parts.addAsset.focus();
    });
    rows.set(entry.symbol, row);
    parts.assetRows.append(row.root);
    offer();
    return row;
  };
  parts.addAsset.addEventListener("click", () => {
    const symbol = parts.otherAssets.value;
    add({ symbol, decimals: known.get(symbol) }).maxTransfer.focus();
  });
  const show = (entries) => {
    rows.clear();
    parts.assetRows.replaceChildren();
    entries.forEach(add);
    offer();
  };
  return { show, read: () => Array.from(rows.values(), readRow) };
}

function makeRow(entry, withoutApprovals) {
  const row = { ...copy("item-asset-limits"), entry };
  setText(row.symbol, entry.symbol);
  row.remove.setAttribute("aria-label", `${say("remove")}: ${entry.symbol}`);
  LIMITS.forEach((limit) => (row[limit].value = entry[limit] ? coins(exact(entry[limit])) : ""));
  row.approvalAbove.disabled = withoutApprovals && !entry.approvalAbove;
  return row;
}

function readRow(row) {
  const entry = { asset: row.entry.asset ?? row.entry.symbol };
  for (const limit of LIMITS.filter((each) => row[each].value.trim())) {
    const amount = parseQuantity(row[limit].value, row.entry.decimals);
    if (amount === null) {
      row[limit].focus();
      throw new Error(unreadable(row[limit].value, row.entry));
    }
    entry[limit] = coins(amount);
  }
  return entry;
}
