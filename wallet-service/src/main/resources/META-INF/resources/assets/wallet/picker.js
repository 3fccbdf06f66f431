// Chooses wallets out of any number: a few buttons, and a search field when they are not all.
import { get, query } from "./api.js";
import { copy, fillList, setText } from "./dom.js";
import { whenTyped } from "./forms.js";
import { FAUCET, titleOf } from "./names.js";

const OFFERED = 8;

/** Adds the choice to a fieldset. Returns `chosen()`, which lists the wallets, and `clear()`. */
export async function pickWallets(fieldset, { many = false, paying = false } = {}) {
  const parts = copy("wallet-picker");
  const chosen = new Map();
  let found = [];
  const make = (wallet) => {
    const item = copy("item-recipient");
    item.root.addEventListener("click", () => {
      if (!chosen.delete(wallet.id)) {
        if (!many) {
          chosen.clear();
        }
        chosen.set(wallet.id, wallet);
      }
      show();
    });
    return item;
  };
  const show = () => {
    const others = [...chosen.values()].filter(({ id }) => !found.some((wallet) => wallet.id === id));
    fillList(parts.choices, [...others, ...found], (wallet) => wallet.id, make, (item, wallet) => {
      setText(item.root, titleOf(wallet));
      item.root.setAttribute("aria-pressed", String(chosen.has(wallet.id)));
    });
  };
  const search = async () => {
    const q = parts.search.value.trim();
    const { wallets, next } = await get(`/wallets${query({ q, limit: OFFERED })}`);
    if (q === parts.search.value.trim()) {
      found = wallets.filter((wallet) => wallet.id !== FAUCET && !(paying && wallet.watchOnly));
      parts.search.hidden = !q && !next;
      show();
    }
  };
  whenTyped(parts.search, search);
  // Enter would send the surrounding form.
  parts.search.addEventListener("keydown", (event) => event.key === "Enter" && event.preventDefault());
  await search();
  fieldset.querySelector("legend").after(parts.root);
  const clear = () => {
    chosen.clear();
    show();
  };
  return { chosen: () => [...chosen.values()], clear };
}
