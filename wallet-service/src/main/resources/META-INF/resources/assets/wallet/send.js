// A payment: form, confirmation with the whole address, and one request that is paid once however often it is sent.
import { call, explain, freshName, get } from "./api.js";
import { announce, copy, decide, once, say, setText, setWhole } from "./dom.js";
import { fillAddress } from "./facts.js";
import { MAX_MEMO_BYTES, bytesOf, feeFor, loadFees, timeFor } from "./fees.js";
import { amountProblem, coins, parseCoins, sentence, show } from "./money.js";
import { labelOf, nameOf, resolve } from "./names.js";
import { symbol } from "./network.js";
import { offerRecipients } from "./recipients.js";

const UNFINISHED = "rensa.unfinished.";

export async function sendView(id) {
  const parts = copy("view-send");
  const wallet = await get(`/wallets/${encodeURIComponent(id)}`);
  if (wallet.watchOnly) {
    throw new Error(say("watchCannotSend"));
  }
  const [fees, policy] = await Promise.all([loadFees(), get(`/wallets/${encodeURIComponent(id)}/policy`)]);
  const form = { id, parts, wallet, fees, policy, sendsAll: false, name: freshName() };
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#/wallets/${encodeURIComponent(id)}`;
  setText(parts.symbol, symbol() && `(${symbol()})`);
  fillAccounts(parts, wallet);
  offerRecipients(parts, wallet.accounts.length === 1 ? wallet.address : null);
  parts.amount.addEventListener("input", () => (form.sendsAll = false));
  parts.all.addEventListener("click", () => {
    form.sendsAll = true;
    showCost(form);
  });
  parts.form.addEventListener("input", ({ target }) => {
    if (target.hasAttribute("aria-invalid")) {
      judge(target, target.closest(".field").querySelector(".error"), "");
    }
    showCost(form);
  });
  parts.form.addEventListener("submit", (event) => {
    event.preventDefault();
    once(parts.review, () => review(form));
  });
  parts.askAgain.addEventListener("click", () =>
    once(parts.askAgain, () => deliver(form, unfinished(id))),
  );
  showCost(form);
  showUnfinished(form);
  return { root: parts.root, refresh: () => refresh(form), poll: () => refresh(form) };
}

async function refresh(form) {
  [form.wallet, form.fees] = await Promise.all([get(`/wallets/${encodeURIComponent(form.id)}`), loadFees()]);
  showCost(form);
}

function fillAccounts(parts, wallet) {
  parts.accountField.hidden = wallet.accounts.length < 2;
  parts.account.append(
    ...wallet.accounts.map((account) => new Option(account.label ?? say("accountNumber", account.index), account.index)),
  );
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
  parts.all.disabled = !known;
  parts.review.disabled = !fees;
}

/** Checks the form, asks for confirmation, and pays exactly the fee that was shown. */
async function review(form) {
  const { parts } = form;
  parts.error.replaceChildren();
  const order = read(form);
  if (!order) {
    parts.form.querySelector("[aria-invalid=true]")?.focus();
    return;
  }
  if (await decide(confirmation(form, order))) {
    const { recipient, mon, fee, memo } = order;
    const fields = JSON.stringify({ recipient, coins: coins(mon), account: account(form).index, memo });
    // JSON.stringify cannot write a BigInt.
    const body = `${fields.slice(0, -1)},"fee":${fee}}`;
    await deliver(form, { name: form.name, recipient, mon: mon.toString(), body });
  }
}

/** Returns the order, or null after marking each invalid field. */
function read(form) {
  const { parts } = form;
  const { address, problem } = resolve(parts.recipient.value);
  const mon = parseCoins(parts.amount.value);
  const fee = feeOf(form);
  const memo = parts.memo.value;
  const valid = [
    judge(parts.recipient, parts.recipientError, problem ? say(problem) : ""),
    judge(parts.amount, parts.amountError, sumProblem(form, mon, fee ?? 0n)),
    judge(parts.fee, parts.feeError, fee === null ? say(amountProblem(parts.fee.value)) : ""),
    judge(parts.memo, parts.memoError, memoProblem(memo)),
  ];
  return valid.includes(false) ? null : { recipient: address, mon, fee, memo };
}

function sumProblem(form, mon, fee) {
  if (!form.parts.amount.value.trim()) {
    return say("amountMissing");
  }
  if (mon === null) {
    return say(amountProblem(form.parts.amount.value));
  }
  if (mon === 0n) {
    return say("amountNone");
  }
  const { pendingBalance } = account(form);
  return pendingBalance !== undefined && mon + fee > BigInt(pendingBalance)
    ? say("amountTooMuch", sentence(pendingBalance, symbol()))
    : "";
}

function memoProblem(memo) {
  const bytes = bytesOf(memo);
  return bytes > MAX_MEMO_BYTES ? say("memoLong", bytes) : "";
}

function judge(field, error, problem) {
  error.textContent = problem;
  field.toggleAttribute("aria-invalid", false);
  if (problem) {
    field.setAttribute("aria-invalid", "true");
  }
  return !problem;
}

function confirmation(form, order) {
  const parts = copy("dialog-send");
  show(parts.amount, order.mon, symbol());
  const name = nameOf(order.recipient);
  parts.name.hidden = !name;
  parts.name.textContent = name ?? "";
  setWhole(parts.recipient, order.recipient);
  const from = account(form);
  const label = form.wallet.accounts.length > 1 ? ` · ${from.label ?? say("accountNumber", from.index)}` : "";
  parts.from.textContent = form.wallet.label + label;
  parts.fee.textContent = sentence(order.fee, symbol());
  parts.total.textContent = sentence(order.mon + order.fee, symbol());
  const { approvalAbove } = form.policy;
  const waits = approvalAbove !== undefined && order.mon + order.fee > BigInt(approvalAbove);
  parts.time.textContent = waits ? say("afterApproval") : timeFor(form.fees, order.fee, order.memo);
  parts.memoRow.hidden = !order.memo;
  parts.memo.textContent = order.memo;
  return parts;
}

/** Sends a request under its name. Until an answer comes it is kept, so that even a reload cannot make it two payments. */
async function deliver(form, request) {
  if (form.sending) {
    return;
  }
  form.sending = true;
  sessionStorage.setItem(UNFINISHED + form.id, JSON.stringify(request));
  try {
    const path = `/wallets/${encodeURIComponent(form.id)}/transfers`;
    const answer = await call("POST", path, request.body, { "Idempotency-Key": request.name });
    finish(form);
    const waits = answer.state === "awaiting-approval";
    announce(say(waits ? "nowWaits" : "accepted"));
    location.hash = waits ? `#/wallets/${encodeURIComponent(form.id)}` : `#/transfers/${encodeURIComponent(answer.id)}`;
  } catch (failure) {
    if (!failure.unsure) {
      finish(form);
    }
    showUnfinished(form);
    explain(failure.unsure ? form.parts.unfinishedError : form.parts.error, failure);
  } finally {
    form.sending = false;
  }
}

/** After a response, the next request needs a new idempotency key. */
function finish(form) {
  sessionStorage.removeItem(UNFINISHED + form.id);
  form.name = freshName();
}

function unfinished(id) {
  const kept = sessionStorage.getItem(UNFINISHED + id);
  return kept && JSON.parse(kept);
}

/** While a payment is left without an answer, no other is offered. */
function showUnfinished(form) {
  const { parts } = form;
  const request = unfinished(form.id);
  parts.unfinished.hidden = !request;
  parts.form.hidden = Boolean(request);
  if (request) {
    fillAddress(parts.unfinishedTo, request.recipient);
    show(parts.unfinishedAmount, request.mon, symbol());
  }
}
