// The form that reserves coins or an asset for one payee. With a price, it makes the offer of an exchange.
import { get } from "../api.js";
import { loadAssets, loadHoldings, maySend } from "../asset/catalog.js";
import { readQuantity } from "../asset/order.js";
import { today } from "../days.js";
import { copy, say, setText } from "../dom.js";
import { bytesOf } from "../fees.js";
import { focusInvalid, forgiveEdits, judge, offerAccounts, submits } from "../forms.js";
import { DECIMALS, exact, sentence, unitsToExact } from "../money.js";
import { labelOf } from "../names.js";
import { symbol } from "../network.js";
import { offerRecipients, readRecipient } from "../recipients.js";
import { holdOrderOf, requireHolds } from "./order.js";
import { DAY_SECONDS, durationText, expiryText } from "./terms.js";

/**
 * @import { OrderParts, Schemas } from "./order.js"
 * @import { Leg } from "./terms.js"
 *
 * @typedef {OrderParts
 *   & Record<"root" | "wallet" | "heading" | "help" | "recipientLabel" | "heldLegend" | "available", HTMLElement>
 *   & Record<"lotField" | "priceSection" | "expiryField", HTMLElement>
 *   & Record<"back" | "list", HTMLAnchorElement>
 *   & Record<"account" | "asset" | "lot" | "priceAsset" | "expiry" | "seconds", HTMLSelectElement>
 *   & Record<"recipient" | "amount" | "priceAmount" | "lastDay" | "memo", HTMLInputElement>} Parts
 *
 * @typedef {object} Form
 * @property {Parts} parts
 * @property {Schemas["WalletView"]} wallet
 * @property {Schemas["HoldingView"][]} holdings of transferable assets
 * @property {Schemas["WalletAssetView"][]} assets the transferable ones
 */

const MAX_MEMO_BYTES = 64;
const DURATIONS = [600, 3600, DAY_SECONDS, 3 * DAY_SECONDS, 7 * DAY_SECONDS, 14 * DAY_SECONDS, 30 * DAY_SECONDS];

/**
 * @param {string} id of the wallet
 * @param {"reserve" | "offer"} purpose
 */
export async function placeView(id, purpose) {
  requireHolds();
  const path = `/wallets/${encodeURIComponent(id)}`;
  const isOffer = purpose === "offer";
  /** @type {Parts} */
  const parts = copy("view-place-hold");
  const form = { parts, ...(await load(path)) };
  setText(parts.wallet, labelOf(form.wallet));
  parts.back.href = `#${path}`;
  parts.list.href = `#${path}/holds/outgoing`;
  setText(parts.heading, say(isOffer ? "makeOffer" : "reserve"));
  setText(parts.help, say(isOffer ? "offerHelp" : "reserveHelp"));
  setText(parts.recipientLabel, say("counterparty"));
  setText(parts.heldLegend, say(isOffer ? "youPay" : "youReserve"));
  parts.priceSection.hidden = !isOffer;
  parts.seconds.append(...DURATIONS.map((seconds) => new Option(durationText(seconds), String(seconds))));
  parts.seconds.value = String(DAY_SECONDS);
  offerAccounts(parts, form.wallet);
  offerRecipients(parts.recipient, form.wallet.accounts.length === 1 && form.wallet.address, parts.amount);
  offerHeld(form);
  offerPrice(form);
  forgiveEdits(parts.form);
  // Both purposes share one place, so that a request without an answer also blocks the other form.
  const order = holdOrderOf(parts, id, id);
  submits(parts.form, parts.error, () => review(form, isOffer, order));
  const refresh = async () => {
    Object.assign(form, await load(path));
    showAvailable(form);
  };
  return { root: parts.root, refresh };
}

/**
 * @param {string} path
 * @returns {Promise<Omit<Form, "parts">>}
 */
async function load(path) {
  /** @type {[Form["wallet"], Form["holdings"], {assets: Form["assets"]}]} */
  const [wallet, holdings, { assets }] = await Promise.all([get(path), loadHoldings(path), loadAssets()]);
  return {
    wallet,
    holdings: holdings.filter((holding) => holding.lots.length > 0 && maySend(holding, assets)),
    assets: assets.filter(({ definition }) => definition.transferable),
  };
}

/** @param {Form} form */
function offerHeld(form) {
  const { parts } = form;
  const offerLots = () => {
    const holding = holdingOf(form);
    const options = holding?.lots.map(
      ({ lastDay = "never" }) => new Option(expiryText({ asset: holding.asset, lastDay }), lastDay),
    );
    parts.lot.replaceChildren(...(options ?? []));
    parts.lotField.hidden = !holding;
    showAvailable(form);
  };
  const offerAssets = () => {
    const own = form.holdings.filter(({ account }) => account === Number(parts.account.value));
    parts.asset.replaceChildren(
      new Option(symbol(), ""),
      ...own.map((holding) => new Option(holding.symbol, holding.asset)),
    );
    offerLots();
  };
  parts.account.addEventListener("change", offerAssets);
  parts.asset.addEventListener("change", offerLots);
  parts.lot.addEventListener("change", () => showAvailable(form));
  offerAssets();
}

/** @param {Form} form */
function offerPrice({ parts, assets }) {
  const showExpiry = () => {
    parts.expiryField.hidden = !parts.priceAsset.value;
    parts.lastDay.hidden = parts.expiry.value === "never";
  };
  parts.priceAsset.append(
    new Option(symbol(), ""),
    ...assets.map(({ id, definition }) => new Option(definition.symbol, id)),
  );
  parts.priceAsset.addEventListener("change", showExpiry);
  parts.expiry.addEventListener("change", showExpiry);
  parts.lastDay.min = today();
  showExpiry();
}

/** @param {Form} form */
function holdingOf({ parts, holdings }) {
  return holdings.find(({ account, asset }) => account === Number(parts.account.value) && asset === parts.asset.value);
}

/** @param {Form} form */
function accountOf({ parts, wallet }) {
  return wallet.accounts.find(({ index }) => index === Number(parts.account.value));
}

/**
 * The asset of a choice, or the coin. It comes from the catalog, because a holding can vanish while the form is open.
 *
 * @param {Form} form
 * @param {HTMLSelectElement} choice
 * @returns {{symbol: string, decimals: number}}
 */
function definitionOf({ assets }, choice) {
  const asset = assets.find(({ id }) => id === choice.value);
  return asset?.definition ?? { symbol: symbol(), decimals: DECIMALS };
}

/**
 * One hold takes from one lot.
 *
 * @param {Form} form
 * @returns {bigint}
 */
function availableOf(form) {
  if (!form.parts.asset.value) {
    return BigInt(accountOf(form)?.pendingBalance ?? 0);
  }
  const holding = holdingOf(form);
  const inLot = exact(holding?.lots.find(({ lastDay = "never" }) => lastDay === form.parts.lot.value)?.quantity ?? 0);
  const inAll = holding ? unitsToExact(holding.available, holding.decimals) : 0n;
  return inLot < inAll ? inLot : inAll;
}

/** @param {Form} form */
function showAvailable(form) {
  setText(
    form.parts.available,
    say("usable", sentence(availableOf(form), definitionOf(form, form.parts.asset).symbol)),
  );
}

/**
 * @param {Form} form
 * @param {{choice: HTMLSelectElement, field: HTMLInputElement, lastDay: string, available?: bigint}} fields
 * @returns {Leg | undefined} nothing after marking the field as invalid
 */
function readLeg(form, { choice, field, lastDay, available }) {
  const definition = definitionOf(form, choice);
  const text = readQuantity(field, definition, available);
  if (!text) {
    return undefined;
  }
  return choice.value ? { asset: choice.value, symbol: definition.symbol, quantity: text, lastDay } : { coins: text };
}

/**
 * @param {Form} form
 * @returns {Leg | undefined} nothing after marking a field as invalid
 */
function readPrice(form) {
  const { parts } = form;
  const lastDay = parts.expiry.value || parts.lastDay.value;
  const price = readLeg(form, { choice: parts.priceAsset, field: parts.priceAmount, lastDay });
  const lacksDay = parts.priceAsset.value && !parts.expiry.value && lastDay < today();
  return judge(parts.lastDay, lacksDay ? say("priceDayMissing") : "") ? price : undefined;
}

/** @param {Leg} leg */
function requestOf({ asset, coins, quantity, lastDay }) {
  return { asset, coins, quantity, lastDay };
}

/**
 * @param {Form} form
 * @param {boolean} isOffer
 * @param {ReturnType<typeof holdOrderOf>} order
 */
async function review(form, isOffer, order) {
  const { parts, wallet } = form;
  const account = accountOf(form);
  const payee = await readRecipient(parts.recipient);
  const isOther = payee && judge(parts.recipient, payee === account?.address ? say("holdForSelf") : "");
  const held = readLeg(form, {
    choice: parts.asset,
    field: parts.amount,
    lastDay: parts.lot.value,
    available: availableOf(form),
  });
  const price = isOffer ? readPrice(form) : undefined;
  const memo = parts.memo.value;
  const memoFits = judge(parts.memo, bytesOf(memo) > MAX_MEMO_BYTES ? say("holdMemoLong", bytesOf(memo)) : "");
  if (!account || !isOther || !held || (isOffer && !price) || !memoFits) {
    focusInvalid(parts.form);
    return;
  }
  const seconds = Number(parts.seconds.value);
  await order(
    { kind: "hold", hold: { payer: account.address, payee, held, price, seconds, memo } },
    `/wallets/${encodeURIComponent(wallet.id)}/holds`,
    { account: account.index, recipient: payee, ...requestOf(held), price: price && requestOf(price), seconds, memo },
  );
}
