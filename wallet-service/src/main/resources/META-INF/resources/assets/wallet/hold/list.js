// The open holds of one account, a page at a time. Strangers can place any number of them, so the node filters the list.
import { get, query } from "../api.js";
import { choicesOf, loadAssets } from "../asset/catalog.js";
import { copy, fillList, say, setOptional, setText, timeText } from "../dom.js";
import { clicks, forgiveEdits, offerAccounts, submits } from "../forms.js";
import { show } from "../money.js";
import { getNamed, labelOf, showParty } from "../names.js";
import { symbol } from "../network.js";
import { readRecipient } from "../recipients.js";
import { requireHolds } from "./order.js";
import { amountOf, expiryText, isLate, linkOf, unitOf } from "./terms.js";

/**
 * @import { Schemas } from "./order.js"
 * @import { Hold } from "./terms.js"
 *
 * @typedef {Record<"root" | "wallet" | "actions" | "error" | "list" | "empty" | "crowded" | "next" | "previous", HTMLElement>
 *   & Record<"back" | "reserve" | "offer", HTMLAnchorElement>
 *   & Record<"choice" | "filters", HTMLFormElement>
 *   & Record<"account" | "asset", HTMLSelectElement>
 *   & {party: HTMLInputElement}} Parts
 *
 * @typedef {object} Selection
 * @property {{direction: string, account: string, asset: string, counterparty: string}} filter
 * @property {(string | undefined)[]} cursors those of the pages up to the shown one
 * @property {string} [next]
 */

const PAGE = 12;

/**
 * @param {string} id of the wallet
 * @param {string} [wanted] the direction
 */
export async function holdsView(id, wanted) {
  requireHolds();
  const path = `/wallets/${encodeURIComponent(id)}`;
  /** @type {Parts} */
  const parts = copy("view-holds");
  /** @type {[Schemas["WalletView"], {assets: Schemas["WalletAssetView"][]}]} */
  const [wallet, { assets }] = await Promise.all([get(path), loadAssets()]);
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  parts.reserve.href = `#${path}/holds/reserve`;
  parts.offer.href = `#${path}/holds/offer`;
  parts.actions.hidden = wallet.watchOnly;
  offerAccounts(parts, wallet);
  const transferable = assets.filter(({ definition }) => definition.transferable);
  parts.asset.append(new Option(symbol(), "coins"), ...choicesOf([], transferable));
  const directions = /** @type {RadioNodeList} */ (parts.choice.elements.namedItem("direction"));
  const direction = wanted ?? (await likelyDirection(path));
  directions.value = direction;

  if (direction === "outgoing" && wallet.held && wallet.accounts.length > 1) {
    parts.account.value = String(await findReserving(path, wallet));
  }

  /** @type {Selection} */
  let selection = { filter: { direction, account: parts.account.value, asset: "", counterparty: "" }, cursors: [] };
  const refresh = async () => {
    const asked = selection;
    const page = await getNamed(`${path}/holds${query({ ...asked.filter, after: asked.cursors.at(-1), limit: PAGE })}`);
    // A slow answer must not replace the results of a later choice.
    if (asked === selection) {
      asked.next = page.next;
      showPage(parts, path, asked, page);
    }
  };
  const select = (/** @type {Selection["filter"]} */ filter, /** @type {Selection["cursors"]} */ cursors) => {
    selection = { filter, cursors };
    return refresh();
  };
  forgiveEdits(parts.filters);
  submits(parts.filters, parts.error, async () => {
    const counterparty = parts.party.value.trim() && (await readRecipient(parts.party));
    if (counterparty !== undefined) {
      await select(
        { direction: directions.value, account: parts.account.value, asset: parts.asset.value, counterparty },
        [],
      );
    }
  });
  for (const control of [parts.choice, parts.account, parts.asset]) {
    control.addEventListener("change", () =>
      parts.filters.dispatchEvent(new SubmitEvent("submit", { cancelable: true })),
    );
  }
  clicks(parts.next, parts.error, () => select(selection.filter, [...selection.cursors, selection.next]));
  clicks(parts.previous, parts.error, () => select(selection.filter, selection.cursors.slice(0, -1)));
  await refresh();
  return { root: parts.root, refresh };
}

/**
 * Incoming, unless the first account has only outgoing holds.
 *
 * @param {string} path
 */
async function likelyDirection(path) {
  const has = async (/** @type {string} */ direction) =>
    (await get(`${path}/holds${query({ direction, limit: 1 })}`)).holds.length > 0;
  return !(await has("incoming")) && (await has("outgoing")) ? "outgoing" : "incoming";
}

/**
 * The index of the first account that has coins on hold. The wallet's page shows only the sum of all accounts.
 *
 * @param {string} path
 * @param {Schemas["WalletView"]} wallet
 */
async function findReserving(path, { accounts }) {
  for (const { index } of accounts) {
    const { holds } = await get(
      `${path}/holds${query({ direction: "outgoing", account: index, asset: "coins", limit: 1 })}`,
    );
    if (holds.length > 0) {
      return index;
    }
  }
  return accounts[0]?.index;
}

/**
 * @param {Parts} parts
 * @param {string} path
 * @param {Selection} selection
 * @param {Schemas["WalletHoldPage"]} page
 */
function showPage(parts, path, { filter, cursors }, { holds, next, timeMillis }) {
  const isIncoming = filter.direction === "incoming";
  const key = (/** @type {Hold} */ hold) => `${filter.direction} ${hold.id}`;
  const make = (/** @type {Hold} */ hold) => makeCard(path, hold, isIncoming);
  fillList(parts.list, holds, key, make, (/** @type {{late: HTMLElement}} */ card, /** @type {Hold} */ hold) => {
    card.late.hidden = !isLate(hold, timeMillis);
  });
  const isAll = !filter.asset && !filter.counterparty && cursors.length === 0;
  const nothing = isAll ? say(isIncoming ? "noIncomingHolds" : "noOutgoingHolds") : say("noMatchingHolds");
  setOptional(parts.empty, holds.length === 0 && nothing);
  parts.crowded.hidden = !next;
  parts.next.hidden = !next;
  parts.previous.hidden = cursors.length === 0;
}

/**
 * The terms of a hold never change, so its card is filled once.
 *
 * @param {string} path
 * @param {Hold} hold
 * @param {boolean} isIncoming
 */
function makeCard(path, hold, isIncoming) {
  /** @type {Record<"kind" | "held" | "expiry" | "priceRow" | "price" | "priceExpiry" | "until" | "memo", HTMLElement> & {link: HTMLAnchorElement}} */
  const card = copy("item-hold");
  const { held, price } = hold;
  card.link.href = linkOf(path, hold);
  showParty(card.link, isIncoming ? hold.payer : hold.payee, isIncoming ? "fromWhom" : "toWhom");
  setText(card.kind, say(price ? "offer" : "hold"));
  show(card.held, amountOf(held), unitOf(held));
  setOptional(card.expiry, expiryText(held));
  card.priceRow.hidden = !price;
  if (price) {
    show(card.price, amountOf(price), unitOf(price));
    setText(card.priceExpiry, expiryText(price));
  }
  setText(card.until, timeText(hold.deadlineMillis));
  setOptional(card.memo, hold.memo);
  return card;
}
