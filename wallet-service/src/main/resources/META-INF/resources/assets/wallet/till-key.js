// What the key of a till has beyond other keys: a shop, and assets with daily limits.
import { loadAssets } from "./asset/catalog.js";
import { unreadable } from "./asset/order.js";
import { copy, say } from "./dom.js";
import { coins, exact, grouped, parseQuantity } from "./money.js";
import { pickWallets } from "./picker.js";

/** Makes the fields work. Returns a function that reads them for the API, or throws what is wrong. */
export async function offerTill(parts) {
  const [shop, { assets }] = await Promise.all([pickWallets(parts.shop), loadAssets()]);
  const rows = [];
  const addRow = () => {
    const row = copy("item-till-asset");
    row.asset.append(...assets.map(({ definition }) => new Option(definition.symbol)));
    row.asset.options[1]?.toggleAttribute("selected", assets.length === 1);
    rows.push(row);
    parts.assets.append(row.root);
    parts.addAsset.hidden = rows.length >= assets.length;
  };
  parts.addAsset.addEventListener("click", addRow);
  parts.form.addEventListener("reset", shop.clear);
  addRow();
  return () => {
    const [wallet] = shop.chosen();
    const chosen = rows.filter((row) => row.asset.value);
    if (!wallet || chosen.length === 0) {
      throw new Error(say(wallet ? "keyAssetsMissing" : "keyShopMissing"));
    }
    return { shop: wallet.id, assets: chosen.map((row) => readRow(row, assets[row.asset.selectedIndex - 1])) };
  };
}

function readRow(row, { id, definition }) {
  const limit = ({ value }) => {
    const amount = parseQuantity(value, definition.decimals);
    if (value.trim() && amount === null) {
      throw new Error(unreadable(value, definition));
    }
    return amount === null ? undefined : coins(amount);
  };
  return { asset: id, maxCharge: limit(row.maxCharge), maxEarn: limit(row.maxEarn) };
}

export function tillScope(shop, assets = []) {
  const limits = assets.map(({ symbol, maxCharge, maxEarn }) =>
    say("keyTillLimits", symbol, grouped(exact(maxCharge)), grouped(exact(maxEarn))),
  );
  return [say("keyTillOf", shop), ...limits].join("\n");
}
