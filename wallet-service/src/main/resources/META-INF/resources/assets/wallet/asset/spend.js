// Redeems assets at a shop, or sends them to another holder. Several assets go into one request, all or nothing.
import { get } from "../api.js";
import { copy, say, setText } from "../dom.js";
import { addressFact, textFact } from "../facts.js";
import { focusInvalid, forgiveEdits, judge, memoProblem, submits } from "../forms.js";
import { coins, sentence, unitsToExact } from "../money.js";
import { labelOf, learnNames, nameOf, resolve } from "../names.js";
import { offerRecipients, readRecipient } from "../recipients.js";
import { loadAsset, loadAssets, loadHoldings, maySend } from "./catalog.js";
import { orderOf, readQuantity } from "./order.js";

const WORDS = {
  redeem: { heading: "redeemAsset", party: "shop", title: "redeemConfirm", yes: "redeemNow", help: "redeemHelp" },
  transfer: { heading: "sendAsset", party: "recipient", title: "confirmTitle", yes: "sendNow", help: "transferHelp" },
};

export async function spendView(id, index, kind, symbol) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-spend");
  const load = async (symbols) => (await loadHoldings(path, symbols)).filter((holding) => holding.account === Number(index));
  const [wallet, asset, { assets }] = await Promise.all([get(path), loadAsset(symbol), loadAssets()]);
  const holdings = await load([asset.definition.symbol]);
  const form = { parts, wallet, kind, holdings, assets, lines: [], account: Number(index) };
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  setText(parts.heading, say(WORDS[kind].heading, asset.definition.symbol));
  setText(parts.help, say(WORDS[kind].help));
  setText(parts.recipientLabel, say(WORDS[kind].party));
  addLine(form, asset.definition);
  if (kind === "redeem") {
    await suggestIssuer(parts.recipient, asset);
  }
  offerRecipients(parts.recipient, wallet.accounts[form.account]?.address, form.lines[0].amount);
  forgiveEdits(parts.form);
  const order = orderOf(parts, id);
  submits(parts.form, parts.error, () => review(form, order));
  const refresh = async () => {
    form.holdings = await load(form.lines.map((line) => line.definition.symbol));
    showAvailable(form);
  };
  return { root: parts.root, refresh };
}

/** Most points are used at their issuer. */
async function suggestIssuer(field, { issuer }) {
  await learnNames([issuer]);
  const name = nameOf(issuer);
  field.value = name && resolve(name).address === issuer ? name : "";
}

function addLine(form, definition) {
  const line = { ...copy("item-quantity"), definition };
  const id = `spend-${definition.symbol}`;
  [line.amount.id, line.label.htmlFor, line.available.id, line.error.id] = [id, id, `${id}-hint`, `${id}-error`];
  line.amount.setAttribute("aria-describedby", `${id}-hint ${id}-error`);
  setText(line.symbol, `(${definition.symbol})`);
  line.all.addEventListener("click", () => {
    line.amount.value = coins(availableOf(form, definition));
    judge(line.amount, "");
  });
  form.lines.push(line);
  form.parts.lines.append(line.root);
  showAvailable(form);
  const isUsable = (holding) => availableOf(form, holding) > 0n && (form.kind === "redeem" || maySend(holding, form.assets));
  const others = form.holdings.filter((holding) => isUsable(holding) && !lineOf(form, holding));
  form.parts.others.replaceChildren(...others.map((holding) => offerLine(form, holding)));
  return line;
}

function offerLine(form, holding) {
  const { root } = copy("item-recipient");
  setText(root, say("addAsset", holding.symbol));
  root.addEventListener("click", () => addLine(form, holding).amount.focus());
  return root;
}

function lineOf(form, { symbol }) {
  return form.lines.find((line) => line.definition.symbol === symbol);
}

function availableOf(form, { symbol, decimals }) {
  return unitsToExact(form.holdings.find((holding) => holding.symbol === symbol)?.available ?? 0, decimals);
}

function showAvailable(form) {
  for (const { available, definition } of form.lines) {
    setText(available, say("usable", sentence(availableOf(form, definition), definition.symbol)));
  }
}

async function review(form, order) {
  const { parts, kind, wallet, account } = form;
  const recipient = await readRecipient(parts.recipient);
  // An empty field leaves its asset out, unless all are empty.
  const filled = form.lines.filter((line) => line.amount.value.trim());
  form.lines.forEach((line) => judge(line.amount, ""));
  const operations = (filled.length > 0 ? filled : [form.lines[0]]).map(({ amount, definition }) => {
    const quantity = readQuantity(amount, definition, availableOf(form, definition));
    return { kind, asset: definition.symbol, recipient, quantity };
  });
  const memo = parts.memo.value;
  if (!judge(parts.memo, memoProblem(memo)) || !recipient || operations.some(({ quantity }) => !quantity)) {
    focusInvalid(parts.form);
    return;
  }
  const { party, title, yes } = WORDS[kind];
  const facts = [addressFact(say(party), recipient), textFact(say("from"), wallet.label)];
  await order({ walletId: wallet.id, account, memo, operations, facts, title: say(title), yes: say(yes), help: say("confirmHelp") });
}
