// A payment: form, confirmation with the whole address, and one request that is paid once however often it is sent.
import { call, get } from "./api.js";
import { deliveryOf, follow } from "./delivery.js";
import { copy, decide, say, setText, setWhole } from "./dom.js";
import { fillAddress } from "./facts.js";
import { feeFor, hasSpeeds, loadFees, timeFor } from "./fees.js";
import { accountName, focusInvalid, forgiveEdits, judge, memoProblem, offerAccounts, submits } from "./forms.js";
import { amountProblem, coins, parseCoins, sentence, show } from "./money.js";
import { labelOf, nameOf } from "./names.js";
import { symbol } from "./network.js";
import { exceeded, limitProblem, recipientProblem } from "./policy.js";
import { offerRecipients, readRecipient } from "./recipients.js";

const UNFINISHED = "rensa.unfinished.";

export async function sendView(id) {
  const parts = copy("view-send");
  const wallet = await get(`/wallets/${encodeURIComponent(id)}`);
  if (wallet.watchOnly) {
    throw new Error(say("watchCannotSend"));
  }
  const form = { id, parts, wallet, fees: await loadFees(), sendsAll: false };
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#/wallets/${encodeURIComponent(id)}`;
  setText(parts.symbol, symbol() && `(${symbol()})`);
  offerAccounts(parts, wallet);
  offerRecipients(parts.recipient, wallet.accounts.length === 1 ? wallet.address : null, parts.amount);
  parts.amount.addEventListener("input", () => (form.sendsAll = false));
  parts.all.addEventListener("click", () => {
    form.sendsAll = true;
    showCost(form);
  });
  forgiveEdits(parts.form);
  parts.form.addEventListener("input", () => showCost(form));
  submits(parts.form, parts.error, () => review(form));
  form.deliver = deliveryOf(parts, UNFINISHED + id, {
    send: ({ body }, headers) => call("POST", `/wallets/${encodeURIComponent(id)}/transfers`, body, headers),
    describe: ({ recipient, mon }) => {
      fillAddress(parts.unfinishedTo, recipient);
      show(parts.unfinishedAmount, mon, symbol());
    },
    done: follow,
    payerOf: () => id,
  });
  showCost(form);
  return { root: parts.root, refresh: () => refresh(form), poll: () => refresh(form) };
}

async function refresh(form) {
  [form.wallet, form.fees] = await Promise.all([get(`/wallets/${encodeURIComponent(form.id)}`), loadFees()]);
  showCost(form);
}

function account(form) {
  return form.wallet.accounts[form.parts.account.selectedIndex];
}

/** The chosen fee in mon, or null while it is unknown. */
function feeOf({ parts, fees }) {
  const urgency = parts.form.elements.urgency.value;
  return urgency === "own" ? parseCoins(parts.fee.value) : fees && feeFor(fees, urgency, parts.memo.value);
}

/** Shows fee, total and time. After "Send all", the amount follows the fee until the user edits it. */
function showCost(form) {
  const { parts, fees } = form;
  const { pendingBalance } = account(form);
  const known = pendingBalance !== undefined;
  const fee = feeOf(form);
  const text = (mon) => (mon === null ? "–" : sentence(mon, symbol()));
  const time = (mon) => (fees && mon !== null ? timeFor(fees, mon, parts.memo.value) : "–");
  if (form.sendsAll && known) {
    const rest = BigInt(pendingBalance) - (fee ?? 0n);
    parts.amount.value = coins(rest > 0n ? rest : 0n);
  }
  const mon = parseCoins(parts.amount.value);
  setText(parts.available, known ? say("available", text(pendingBalance)) : say("unknownBalance"));
  for (const urgency of ["next", "soon", "relaxed"]) {
    setText(parts[urgency], text(fees && feeFor(fees, urgency, parts.memo.value)));
  }
  setText(parts.costFee, text(fee));
  setText(parts.costTime, time(fee));
  setText(parts.costTotal, text(mon === null || fee === null ? null : mon + fee));
  parts.ownFee.hidden = parts.form.elements.urgency.value !== "own";
  showSpeeds(form, fee);
  parts.all.disabled = !known;
  parts.review.disabled = !fees;
}

/** Speeds of the same price become one choice beside the custom fee. A free payment needs no choice. */
function showSpeeds({ parts, fees }, fee) {
  const differ = Boolean(fees) && hasSpeeds(fees, parts.memo.value);
  for (const urgency of ["next", "relaxed"]) {
    parts[urgency].closest("label").hidden = !differ && parts.form.elements.urgency.value !== urgency;
  }
  parts.speeds.hidden = parts.feeRow.hidden = parts.totalRow.hidden = !differ && !fee && parts.ownFee.hidden;
}

/** Checks the form, asks for confirmation, and pays exactly the fee that was shown. */
async function review(form) {
  const { parts } = form;
  const order = await read(form);
  if (!order) {
    focusInvalid(parts.form);
    return;
  }
  if (await decide(confirmation(form, order))) {
    const { recipient, mon, fee, memo } = order;
    const fields = JSON.stringify({ recipient, coins: coins(mon), account: account(form).index, memo });
    // JSON.stringify cannot write a BigInt.
    const body = `${fields.slice(0, -1)},"fee":${fee}}`;
    await form.deliver({ recipient, mon: mon.toString(), body });
  }
}

/** Returns the order, or null after marking each invalid field. */
async function read(form) {
  const { parts } = form;
  const address = await readRecipient(parts.recipient);
  // An administrator may have changed the limits since the form was opened.
  form.policy = await get(`/wallets/${encodeURIComponent(form.id)}/policy`);
  const mon = parseCoins(parts.amount.value);
  const fee = feeOf(form);
  const memo = parts.memo.value;
  const valid = [
    Boolean(address) && judge(parts.recipient, recipientProblem(form.policy, address)),
    judge(parts.amount, sumProblem(form, mon, fee ?? 0n)),
    judge(parts.fee, fee === null ? say(...amountProblem(parts.fee.value)) : ""),
    judge(parts.memo, memoProblem(memo)),
  ];
  return valid.includes(false) ? null : { recipient: address, mon, fee, memo };
}

function sumProblem(form, mon, fee) {
  if (!form.parts.amount.value.trim()) {
    return say("amountMissing");
  }
  if (mon === null) {
    return say(...amountProblem(form.parts.amount.value));
  }
  if (mon === 0n) {
    return say("amountNone");
  }
  const { pendingBalance } = account(form);
  return pendingBalance !== undefined && mon + fee > BigInt(pendingBalance)
    ? say("amountTooMuch", sentence(pendingBalance, symbol()))
    : limitProblem(form.policy, { amount: mon + fee, symbol: symbol() });
}

function confirmation(form, order) {
  const parts = copy("dialog-send");
  show(parts.amount, order.mon, symbol());
  const name = nameOf(order.recipient);
  parts.name.hidden = !name;
  parts.name.textContent = name ?? "";
  setWhole(parts.recipient, order.recipient);
  const from = account(form);
  const label = form.wallet.accounts.length > 1 ? ` · ${accountName(from)}` : "";
  parts.from.textContent = form.wallet.label + label;
  parts.fee.textContent = sentence(order.fee, symbol());
  parts.total.textContent = sentence(order.mon + order.fee, symbol());
  const waits = exceeded(form.policy, { amount: order.mon + order.fee, symbol: symbol() }, "approvalAbove");
  parts.time.textContent = waits ? say("afterApproval") : timeFor(form.fees, order.fee, order.memo);
  if (waits) {
    parts.yes.textContent = say("requestApproval");
  }
  parts.memoRow.hidden = !order.memo;
  parts.memo.textContent = order.memo;
  return parts;
}
