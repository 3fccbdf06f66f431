// The forms that propose a payment or other signers. A request makes one proposal, however often it is sent.
import { get, post } from "../api.js";
import { loadAssets } from "../asset/catalog.js";
import { readQuantity } from "../asset/order.js";
import { deliveryOf } from "../delivery.js";
import { announce, copy, say, setText } from "../dom.js";
import { focusInvalid, forgiveEdits, judge, memoProblem, submits } from "../forms.js";
import { coins, DECIMALS } from "../money.js";
import { status, symbol } from "../network.js";
import { offerRecipients, readRecipient } from "../recipients.js";
import { linesOf, pageOf, readRequired } from "./accounts.js";
import { confirmTerms, nameOf } from "./proposals.js";
import { amountText } from "./terms.js";

/**
 * @import { Account, Proposal, Schemas, Terms } from "./terms.js"
 *
 * @typedef {Record<"root" | "account" | "help" | "error" | "unfinishedSum", HTMLElement>
 *   & {back: HTMLAnchorElement, form: HTMLFormElement}} Parts
 * @typedef {{body: Schemas["NewProposal"], summary: string, terms: Pick<Terms, "kind" | "operations" | "nextPolicy">}} Order
 */

const SIGNER_LINE = /^([a-z0-9][a-z0-9-]{0,31})=(0[23][0-9a-fA-F]{64})$/;

/**
 * @param {string} id of the wallet
 * @param {string} address
 */
export async function jointPayView(id, address) {
  /** @type {Parts & Record<"recipient" | "amount" | "memo", HTMLInputElement> & {asset: HTMLSelectElement}} */
  const parts = copy("view-joint-pay");
  /** @type {{assets: Schemas["WalletAssetView"][]}} */
  const { assets } = await loadAssets();
  const units = [
    { id: undefined, symbol: symbol(), decimals: DECIMALS },
    ...assets.filter(({ definition }) => definition.transferable).map(({ id, definition }) => ({ ...definition, id })),
  ];
  parts.asset.append(...units.map((unit) => new Option(unit.symbol)));
  offerRecipients(parts.recipient, address, parts.amount);
  await offerProposal(parts, id, address, "pay", async () => {
    const unit = units[parts.asset.selectedIndex];
    const recipient = await readRecipient(parts.recipient);
    const quantity = readQuantity(parts.amount, unit);
    const memo = parts.memo.value;
    if (!judge(parts.memo, memoProblem(memo)) || !recipient || !quantity) {
      return undefined;
    }
    // The wallet chooses the lots, so the dialog names no expiry date.
    const moved = { symbol: unit.symbol, quantity, amount: 0 };
    return {
      body: { recipient, asset: unit.id, quantity, memo },
      summary: say("stepPay", amountText(moved)),
      terms: { kind: "operations", operations: [{ kind: "transfer", moved, recipient, memo }] },
    };
  });
  return { root: parts.root };
}

/**
 * @param {string} id of the wallet
 * @param {string} address
 */
export async function jointChangeView(id, address) {
  /** @type {Parts & {lines: HTMLTextAreaElement, required: HTMLInputElement}} */
  const parts = copy("view-joint-change");
  const account = await offerProposal(parts, id, address, "signers", async () => {
    const lines = linesOf(parts.lines.value);
    const wrong = lines.findIndex((line) => !SIGNER_LINE.test(line));
    const problem = lines.length === 0 ? say("jointLinesMissing") : wrong < 0 ? "" : say("jointLineWrong", wrong + 1);
    const required = judge(parts.lines, problem) && readRequired(parts.required, lines.length);
    if (!required) {
      return undefined;
    }
    const signers = lines.map((line) => line.split("=")).map(([name, key]) => ({ name, key: key.toLowerCase() }));
    return {
      body: { required, signers: lines },
      summary: say("stepChange", required, lines.length),
      terms: { kind: "change", operations: [], nextPolicy: { required, signers } },
    };
  });
  parts.lines.value = account.signers.map((signer) => `${nameOf(signer)}=${signer.key}`).join("\n");
  parts.required.value = String(account.required);
  return { root: parts.root };
}

/**
 * Lets a form confirm and send what it reads.
 *
 * @param {Parts} parts
 * @param {string} id of the wallet
 * @param {string} address
 * @param {string} place names the form, for a request that got no answer
 * @param {() => Promise<Order | undefined>} read
 */
async function offerProposal(parts, id, address, place, read) {
  const path = `/wallets/${encodeURIComponent(id)}/joint-accounts/${address}`;
  /** @type {Account} */
  const account = await get(path);
  const signs = account.signers.some(({ own }) => own);
  const help = signs ? say("proposeHelp", account.required - 1) : say("proposalLocal");
  setText(parts.account, account.name);
  setText(parts.help, help);
  parts.back.href = pageOf(account);
  const deliver = deliveryOf(parts, `rensa.unfinished-proposal.${id}.${address}.${place}`, {
    send: async (/** @type {Order} */ { body }, /** @type {Record<string, string>} */ headers) => {
      /** @type {Proposal} */
      const proposal = await post(`${path}/proposals`, body, headers);
      return { ...proposal, id: proposal.digest };
    },
    describe: (/** @type {Order} */ { summary }) => setText(parts.unfinishedSum, summary),
    done: () => {
      announce(say("proposalMade"));
      location.hash = pageOf(account);
    },
  });
  forgiveEdits(parts.form);
  submits(parts.form, parts.error, async () => {
    const order = await read();
    if (!order) {
      focusInvalid(parts.form);
      return;
    }
    const { minimumFee } = status().network;
    const fee = { symbol: symbol(), quantity: coins(minimumFee), amount: minimumFee };
    const terms = { ...order.terms, address, accountName: account.name, fee, policy: await get(path) };
    const words = {
      title: say("proposeAsk"),
      help,
      yes: say(signs ? "proposalProposeNow" : "proposalProposeUnsigned"),
    };
    if (await confirmTerms(terms, words)) {
      await deliver({ body: order.body, summary: order.summary });
    }
  });
  return account;
}
