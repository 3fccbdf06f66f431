// What all requests on holds share: the confirmation, and delivery exactly once.
import { post } from "../api.js";
import { loadAsset } from "../asset/catalog.js";
import { feeFacts } from "../asset/order.js";
import { deliveryOf, follow } from "../delivery.js";
import { copy, decide, say, setText } from "../dom.js";
import { fillFacts, textFact } from "../facts.js";
import { learnNames, partyOf } from "../names.js";
import { hasHolds } from "../network.js";
import { approvalFacts } from "../policy.js";
import { holdSummary } from "./operations.js";
import { amountOf, dealFacts, memoFacts, recordFacts, unitOf } from "./terms.js";

/**
 * @import { components } from "wallet-api"
 * @import { Fact } from "../facts.js"
 * @import { Operation } from "./operations.js"
 * @import { Hold } from "./terms.js"
 *
 * @typedef {components["schemas"]} Schemas
 * @typedef {Schemas["NewHold"] | Schemas["NewTake"] | Schemas["NewAnswer"]} Body
 * @typedef {{path: string, body: Body, summary: string}} Request what the tab keeps until the wallet has answered
 * @typedef {{form: HTMLFormElement, error: HTMLElement, unfinishedSum: HTMLElement}} OrderParts
 */

/** The keys of the dialog's question, help and button, without and with a price. */
const WORDS = {
  hold: [
    ["reserveAsk", "reserveHelp", "reserveNow"],
    ["offerAsk", "offerHelp", "offerNow"],
  ],
  take: [
    ["takeAsk", "takeHelp", "takeNow"],
    ["acceptAsk", "acceptHelp", "acceptNow"],
  ],
  release: [
    ["releaseHoldAsk", "releaseHoldHelp", "releaseNow"],
    ["declineAsk", "declineHelp", "declineNow"],
  ],
};

export function requireHolds() {
  if (!hasHolds()) {
    throw new Error(say("problemPage"));
  }
}

/**
 * Returns a function that asks for confirmation and then posts a body to a path.
 *
 * @param {OrderParts} parts
 * @param {string} walletId
 * @param {string} place names the form, for a request that got no answer
 * @returns {(operation: Operation, path: string, body: Body) => Promise<void>}
 */
export function holdOrderOf(parts, walletId, place) {
  const deliver = deliveryOf(parts, `rensa.unfinished-hold.${place}`, {
    send: (/** @type {Request} */ { path, body }, /** @type {object} */ headers) => post(path, body, headers),
    describe: (/** @type {Request} */ { summary }) => setText(parts.unfinishedSum, summary),
    done: follow,
    payerOf: () => walletId,
  });
  return async (operation, path, body) => {
    const dialog = await confirmation(walletId, operation);
    // The person may have left the view while the dialog's facts were loading.
    if (parts.form.isConnected && (await decide(dialog))) {
      await deliver({ path, body, summary: holdSummary(operation) });
    }
  };
}

/**
 * @param {string} walletId
 * @param {Operation} operation
 */
async function confirmation(walletId, { kind, hold, taken }) {
  const paid = { hold: hold.held, take: hold.price, release: undefined }[kind];
  const approval = await approvalFacts(walletId, paid ? [{ amount: amountOf(paid), symbol: unitOf(paid) }] : []);
  const [title, help, yes] = WORDS[kind][hold.price ? 1 : 0];
  const facts =
    kind === "release"
      ? recordFacts(hold)
      : [...dealFacts(hold, kind === "hold" ? "payer" : "payee", taken), ...(await issuerFacts(hold))];
  /** @type {Record<"root" | "title" | "help" | "yes" | "facts", HTMLElement>} */
  const dialog = copy("dialog-order");
  setText(dialog.title, say(title));
  setText(dialog.help, say(help));
  setText(dialog.yes, say(approval.length > 0 ? "requestApproval" : yes));
  fillFacts(dialog.facts, [...facts, ...memoFacts(hold), ...feeFacts(), ...approval]);
  return dialog;
}

/**
 * Anybody can define an asset with a symbol that looks familiar, so each asset is named with its issuer.
 *
 * @param {Hold} hold
 * @returns {Promise<Fact[]>}
 */
export async function issuerFacts({ held, price }) {
  const ids = new Set([held.asset, price?.asset].filter(Boolean));
  /** @type {Schemas["WalletAssetView"][]} */
  const assets = await Promise.all([...ids].map(loadAsset));
  await learnNames(assets);
  return assets.map(({ definition, issuer }) => textFact(say("issuerOf", definition.symbol), partyOf(issuer)));
}
