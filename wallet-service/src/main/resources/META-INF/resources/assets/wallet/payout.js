// Many payments from one text: what is in it, a last look, and one request that is paid once however often it is sent.
import { call, explain, freshName, get } from "./api.js";
import { Unclear } from "./csv.js";
import { announce, ask, copy, fillList, once, say, setText, setTime } from "./dom.js";
import { loadFees } from "./fees.js";
import { sentence, show } from "./money.js";
import { labelOf, isName } from "./names.js";
import { symbol } from "./network.js";
import { readPayments, writePayments } from "./payments.js";
import { checkPayout, showPayout } from "./payout-preview.js";
import { showStates } from "./payouts.js";
import { readText } from "./textfile.js";

/** What the browser keeps for a tab has room for this, whatever else is kept. */
const MAX_CHARACTERS = 2 * 1024 * 1024;
const MAX_LINES = 10_000;
const UNFINISHED = "rensa.unfinished-payout.";

export async function payoutView(id) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-payout");
  const wallet = await get(path);
  if (wallet.watchOnly) {
    throw new Error(say("watchCannotSend"));
  }
  const form = { id, path, parts, name: freshName() };
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  parts.accountField.hidden = wallet.accounts.length < 2;
  parts.account.append(
    ...wallet.accounts.map((account) => new Option(account.label ?? say("accountNumber", account.index), account.index)),
  );
  parts.file.addEventListener("change", () => {
    parts.encoding.value = "";
    parts.encodingField.hidden = true;
    readFile(form);
  });
  parts.encoding.addEventListener("change", () => readFile(form));
  parts.text.addEventListener("input", () => preview(form));
  parts.form.addEventListener("submit", (event) => {
    event.preventDefault();
    once(parts.review, () => review(form));
  });
  parts.askAgain.addEventListener("click", () => once(parts.askAgain, () => deliver(form, unfinished(id))));
  showUnfinished(form);
  parts.account.addEventListener("change", () => preview(form));
  const refresh = async () => {
    [form.wallet, form.fees] = await Promise.all([get(path), loadFees(), showEarlier(parts, path)]);
    parts.review.disabled = !form.fees;
  };
  await refresh();
  return { root: parts.root, refresh };
}

/** Takes over the chosen file's text. Where its encoding is not certain, the reader chooses one and sees the memos. */
async function readFile(form) {
  const { parts } = form;
  const [file] = parts.file.files;
  if (!file) {
    return;
  }
  parts.text.value = "";
  try {
    if (file.size > MAX_CHARACTERS) {
      throw new Unclear("payoutTooLong");
    }
    parts.text.value = await readText(file, parts.encoding.value);
    preview(form);
  } catch (failure) {
    parts.preview.hidden = true;
    if (!(failure instanceof Unclear)) {
      explain(parts.error, failure);
      return;
    }
    parts.encodingField.hidden = failure.words !== "payoutEncodingUnknown";
    parts.error.textContent = say(failure.words);
  }
}

/** Shows the preview and its problems. Returns the payout if it can be paid. */
function preview({ parts, wallet, fees }) {
  const payments = read(parts.text.value);
  parts.preview.hidden = typeof payments === "string";
  if (parts.preview.hidden) {
    setText(parts.error, payments);
    return null;
  }
  const payout = checkPayout(payments, fees);
  showPayout(parts, payout);
  const problem = problemOf(payout, wallet.accounts[parts.account.selectedIndex]);
  setText(parts.error, problem);
  return problem ? null : payout;
}

function problemOf({ wrong, amounts, fees }, { pendingBalance }) {
  if (wrong.length > 0) {
    return say("payoutProblems", wrong.length.toLocaleString("en"));
  }
  const tooMuch = pendingBalance !== undefined && amounts + fees > BigInt(pendingBalance);
  return tooMuch ? say("amountTooMuch", sentence(pendingBalance, symbol())) : "";
}

/** The payments, or a sentence that says why the text is not a table of payments. */
function read(text) {
  if (!text.trim()) {
    return say("payoutMissing");
  }
  if (text.length > MAX_CHARACTERS) {
    return say("payoutTooLong");
  }
  try {
    const payout = readPayments(text, symbol(), isName);
    const { length } = payout;
    return length === 0 || length > MAX_LINES ? say(length === 0 ? "payoutNoLines" : "payoutTooLong") : payout;
  } catch (failure) {
    if (failure instanceof Unclear) {
      return say(failure.words, ...failure.values);
    }
    throw failure;
  }
}

async function review(form) {
  const { parts } = form;
  const payout = preview(form);
  if (!payout) {
    parts.text.focus();
    return;
  }
  const total = payout.amounts + payout.fees;
  const count = payout.valid.length.toLocaleString("en");
  const detail = say("payoutSum", count, sentence(total, symbol()));
  if (await ask(say("payoutConfirm"), detail, say("payoutPay"))) {
    const request = { name: form.name, account: parts.account.value, text: writePayments(payout.valid), count };
    await deliver(form, { ...request, total: total.toString(), places: payout.valid.map(({ line }) => line) });
  }
}

/** Sends it under its name. Until an answer comes it is kept, so that even a reload cannot make it two payouts. */
async function deliver(form, request) {
  const { parts } = form;
  sessionStorage.setItem(UNFINISHED + form.id, JSON.stringify(request));
  try {
    const answer = await call("POST", `${form.path}/payouts?account=${request.account}`, request.text, {
      "Content-Type": "text/csv",
      "Idempotency-Key": request.name,
    });
    finish(form);
    announce(say("payoutAccepted"));
    location.hash = `#${form.path}/payouts/${encodeURIComponent(answer.id)}`;
  } catch (failure) {
    if (!failure.unsure) {
      finish(form);
    }
    showUnfinished(form);
    explain(failure.unsure ? parts.unfinishedError : parts.error, inLines(failure, request.places));
  }
}

/** People look for a wrong line where it stands in their own text; each gets a line of its own. */
function inLines(failure, places) {
  if (failure.code === "invalid-lines") {
    failure.message = failure.message
      .replace(/line (\d+): /g, (_, line) => `line ${places?.[line] ?? Number(line) + 1}: `)
      .replace(/ \(line \d+ of the text\)/g, "")
      .replaceAll("; ", ";\n");
  }
  return failure;
}

function finish(form) {
  sessionStorage.removeItem(UNFINISHED + form.id);
  form.name = freshName();
}

function unfinished(id) {
  const kept = sessionStorage.getItem(UNFINISHED + id);
  return kept && JSON.parse(kept);
}

/** While a payout is left without an answer, no other is offered. */
function showUnfinished(form) {
  const { parts } = form;
  const request = unfinished(form.id);
  parts.unfinished.hidden = !request;
  parts.form.hidden = Boolean(request);
  if (request) {
    setText(parts.unfinishedSum, say("payoutSum", request.count, sentence(request.total, symbol())));
  }
}

async function showEarlier(parts, path) {
  const { payouts } = await get(`${path}/payouts`);
  parts.empty.hidden = payouts.length > 0;
  fillList(parts.earlier, payouts, (payout) => payout.id, () => copy("item-payout"), (item, payout) => {
    item.link.href = `#${path}/payouts/${encodeURIComponent(payout.id)}`;
    setText(item.link, say("payoutLines", payout.lines.toLocaleString("en")));
    show(item.total, payout.total, symbol());
    setTime(item.time, payout.createdAtMillis);
    showStates(item.states, payout.states);
  });
}
