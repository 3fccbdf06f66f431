// One open hold. Its payee takes all or a part, accepts the offer, or lets everything return to the payer.
import { get, Problem } from "../api.js";
import { loadHoldingList } from "../asset/catalog.js";
import { readQuantity } from "../asset/order.js";
import { copy, say, setOptional, setText } from "../dom.js";
import { fillFacts } from "../facts.js";
import { clicks, focusInvalid, forgiveEdits, judge, submits } from "../forms.js";
import { DECIMALS, coins, exact } from "../money.js";
import { getNamed, labelOf } from "../names.js";
import { ledgerTime } from "../network.js";
import { holdOrderOf, issuerFacts, requireHolds } from "./order.js";
import { amountOf, dealFacts, isLate, legText, memoFacts, unitOf } from "./terms.js";

/**
 * @import { OrderParts, Schemas } from "./order.js"
 * @import { Hold, Leg } from "./terms.js"
 *
 * @typedef {OrderParts
 *   & Record<"root" | "wallet" | "title" | "late" | "ended" | "open" | "facts" | "help" | "short" | "answers", HTMLElement>
 *   & Record<"amountField" | "symbol" | "take" | "release", HTMLElement>
 *   & Record<"back" | "list", HTMLAnchorElement>
 *   & {amount: HTMLInputElement}} Parts
 */

/**
 * @param {string} id of the wallet
 * @param {string} holdId
 */
export async function holdView(id, holdId) {
  requireHolds();
  const path = `/wallets/${encodeURIComponent(id)}`;
  const holdPath = `${path}/holds/${holdId}`;
  /** @type {Parts} */
  const parts = copy("view-hold");
  /** @type {[Schemas["WalletView"], Hold | undefined]} */
  const [wallet, first] = await Promise.all([get(path), loadOpen(holdPath)]);
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  parts.list.href = `#${path}/holds`;
  // A take whose answer was lost has ended the hold. Its retry must be offered all the same.
  const order = holdOrderOf(parts, id, `${id}.${holdId}`);
  let isFilled = false;
  const showHold = async (/** @type {Hold | undefined} */ hold) => {
    parts.ended.hidden = Boolean(hold);
    parts.open.hidden = !hold;
    const late = hold !== undefined && isLate(hold, ledgerTime());
    parts.late.hidden = !late;
    if (!hold) {
      return;
    }
    const account = wallet.accounts.find(({ address }) => address === hold.payee);
    if (!isFilled) {
      fillFacts(parts.facts, [
        ...dealFacts(hold, account ? "payee" : "payer"),
        ...(await issuerFacts(hold)),
        ...memoFacts(hold),
      ]);
      setText(parts.title, say(hold.price ? "offer" : "hold"));
      parts.list.href = `#${path}/holds${account ? "" : "/outgoing"}`;
      parts.answers.hidden = !account || wallet.watchOnly;
      offerAnswers(parts, hold, (kind, taken) =>
        order({ kind, hold, taken }, `${holdPath}/${kind === "take" && hold.price ? "accept" : kind}`, {
          account: account?.index,
          asset: hold.price ? undefined : taken?.asset,
          coins: hold.price ? undefined : taken?.coins,
          quantity: hold.price ? undefined : taken?.quantity,
        }),
      );
      isFilled = true;
    }
    parts.take.hidden = late;
    parts.amountField.hidden = late || Boolean(hold.price);
    setOptional(parts.help, late ? say("holdLateHelp") : !account && say("holdWaits"));
    setOptional(parts.short, account && hold.price && !late && (await shortageOf(path, account, hold.price)));
  };
  await showHold(first);
  return { root: parts.root, refresh: async () => showHold(await loadOpen(holdPath)) };
}

/**
 * @param {string} holdPath
 * @returns {Promise<Hold | undefined>} nothing if the hold has ended
 */
async function loadOpen(holdPath) {
  try {
    return await getNamed(holdPath);
  } catch (failure) {
    if (failure instanceof Problem && failure.code === "unknown-hold") {
      return undefined;
    }
    throw failure;
  }
}

/**
 * @param {Parts} parts
 * @param {Hold} hold
 * @param {(kind: "take" | "release", taken?: Leg) => Promise<void>} answer
 */
function offerAnswers(parts, { held, price }, answer) {
  setText(parts.take, say(price ? "accept" : "take"));
  setText(parts.release, say(price ? "decline" : "releaseHold"));
  setText(parts.symbol, `(${unitOf(held)})`);
  parts.amount.value = coins(amountOf(held));
  forgiveEdits(parts.form);
  submits(parts.form, parts.error, async () => {
    const taken = price ? held : readTaken(parts.amount, held);
    if (taken) {
      await answer("take", taken);
    } else {
      focusInvalid(parts.form);
    }
  });
  clicks(parts.release, parts.error, () => answer("release"));
}

/**
 * @param {HTMLInputElement} field
 * @param {Leg} held
 * @returns {Leg | undefined} nothing after marking the field as invalid
 */
function readTaken(field, held) {
  const text = readQuantity(field, { symbol: unitOf(held), decimals: held.decimals ?? DECIMALS }, undefined);
  if (!text || !judge(field, exact(text) > amountOf(held) ? say("moreThanHeld", legText(held)) : "")) {
    return undefined;
  }
  return held.asset ? { ...held, quantity: text } : { coins: text };
}

/**
 * Only points with the named expiry date can pay a price, so a balance that looks large enough may not be.
 *
 * @param {string} path
 * @param {Schemas["AccountView"]} account
 * @param {Leg} price
 * @returns {Promise<string>} the warning, if one is needed
 */
async function shortageOf(path, account, price) {
  if (!price.asset) {
    return "";
  }
  /** @type {Schemas["HoldingList"]} */
  const { assets } = await loadHoldingList(path, price.asset);
  const lots = assets.find((holding) => holding.account === account.index)?.lots ?? [];
  const owned = exact(lots.find(({ lastDay }) => lastDay === price.lastDay)?.quantity ?? 0);
  return owned < amountOf(price) ? say("priceShort", legText(price, owned)) : "";
}
