// Many payments from one text: what is in it, a last look, and one request that is paid once however often it is sent.
import { call, explain, get, query } from "./api.js";
import { loadAsset, loadAssets, loadHoldingList, maySend } from "./asset/catalog.js";
import { offerLastDay, readLastDay } from "./asset/tasks.js";
import { deliveryOf, repetitionOf } from "./delivery.js";
import { announce, ask, copy, fillList, say, setText, setTime } from "./dom.js";
import { loadFees } from "./fees.js";
import { focusInvalid, forgiveEdits, offerAccounts, submits, whenTyped } from "./forms.js";
import { sentence, show, unitsToExact } from "./money.js";
import { labelOf } from "./names.js";
import { everything, symbol } from "./network.js";
import { checkPayout, showPayout } from "./payout-preview.js";
import { readTable, writePayments } from "./payout-table.js";
import { showStates, totalOf } from "./payouts.js";
import { readText, Unclear } from "./textfile.js";

/** What the browser keeps for a tab has room for this, whatever else is kept. */
const MAX_CHARACTERS = 2 * 1024 * 1024;
const UNFINISHED = "rensa.unfinished-payout.";

/** @param issued the symbol of an asset, if the reader came to issue it */
export async function payoutView(id, issued) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-payout");
  const wallet = await get(path);
  if (wallet.watchOnly) {
    throw new Error(say("watchCannotSend"));
  }
  const form = { path, parts, deliver: deliveryFor(parts, id, path) };
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  offerAccounts(parts, wallet);
  parts.file.addEventListener("change", () => {
    parts.encoding.value = "";
    parts.encodingField.hidden = true;
    readFile(form);
  });
  parts.encoding.addEventListener("change", () => readFile(form));
  whenTyped(parts.text, () => preview(form));
  forgiveEdits(parts.form);
  submits(parts.form, parts.error, () => review(form));
  for (const choice of [parts.account, parts.what]) {
    choice.addEventListener("change", () => choose(form));
  }
  const refresh = async () => {
    [form.wallet, form.fees, form.held, form.policy] = await Promise.all([
      get(path),
      loadFees(),
      loadHoldingList(path),
      get(`${path}/policy`),
      showEarlier(parts, path),
    ]);
    parts.review.disabled = !form.fees;
  };
  await refresh();
  await offerChoices(form, issued);
  return { root: parts.root, refresh };
}

/** The wallet can pay coins, send the assets that it holds, and issue its own. */
async function offerChoices(form, issued) {
  const { parts, wallet } = form;
  const holdings = form.held.assets;
  const assets = issued ? [await loadAsset(issued)] : (await loadAssets()).assets;
  const held = new Map(holdings.filter((holding) => maySend(holding, assets)).map((holding) => [holding.asset, holding]));
  const own = assets.filter((asset) => asset.issuerWalletId === wallet.id);
  form.choices = [
    { symbol: symbol() },
    ...own.map((asset) => ({ ...asset.definition, kind: "issue", asset })),
    ...Array.from(held.values(), (holding) => ({ symbol: holding.symbol, decimals: holding.decimals, kind: "transfer" })),
  ];
  parts.what.append(...form.choices.map((choice) => new Option(say(choice.asset ? "issueAsset" : "sendAsset", choice.symbol))));
  parts.whatField.hidden = form.choices.length < 2;
  parts.what.selectedIndex = issued && own.length > 0 ? 1 : 0;
  choose(form);
}

function chosen({ choices, parts }) {
  return choices[parts.what.selectedIndex];
}

function choose(form) {
  const { parts } = form;
  const { kind, asset } = chosen(form);
  parts.expiryField.hidden = !asset;
  parts.feeRow.hidden = parts.totalRow.hidden = Boolean(kind);
  setText(parts.textHint, say(kind ? "payoutAssetHint" : "payoutTextHint"));
  parts.text.placeholder = say(kind ? "payoutAssetExample" : "payoutExample");
  parts.account.disabled = Boolean(asset);
  if (asset) {
    parts.account.value = asset.issuerAccount;
    offerLastDay(parts, asset);
  }
  if (parts.text.value) {
    preview(form).catch((failure) => explain(parts.error, failure));
  }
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
    await preview(form);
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
async function preview(form) {
  const { parts } = form;
  const [text, choice] = [parts.text.value, chosen(form)];
  const table = await read(form.path, text, choice).catch((failure) => ({ failure }));
  if (text !== parts.text.value || choice !== chosen(form)) {
    return null;
  }
  parts.preview.hidden = !table.payments;
  if (table.failure) {
    explain(parts.error, table.failure);
    return null;
  }
  if (table.problem) {
    setText(parts.error, table.problem);
    return null;
  }
  const payout = checkPayout(table, choice, choice.kind ? null : form.fees, form.policy);
  showPayout(parts, payout, choice.symbol);
  const problem = problemOf(payout, choice, availableOf(form, choice));
  setText(parts.error, problem);
  return problem ? null : payout;
}

/** Undefined if it is unknown, or if the payout issues. */
function availableOf({ parts, wallet, held }, choice) {
  const { index, pendingBalance } = wallet.accounts[parts.account.selectedIndex];
  if (choice.kind === "transfer") {
    const holding = held.assets.find((each) => each.account === index && each.symbol === choice.symbol);
    return holding || held.complete ? unitsToExact(holding?.available ?? 0, choice.decimals) : undefined;
  }
  return choice.kind ? undefined : pendingBalance;
}

function problemOf({ valid, wrong, amounts, fees }, choice, available) {
  if (wrong.length > 0) {
    return say("payoutProblems", wrong.length.toLocaleString("en"));
  }
  if (valid.length === 0) {
    return say("payoutNoLines");
  }
  const tooMuch = available !== undefined && amounts + fees > BigInt(available);
  return tooMuch ? say(choice.kind ? "quantityTooMuch" : "amountTooMuch", sentence(available, choice.symbol)) : "";
}

async function read(path, text, choice) {
  if (!text.trim()) {
    return { problem: say("payoutMissing") };
  }
  return text.length > MAX_CHARACTERS ? { problem: say("payoutTooLong") } : readTable(path, text, choice);
}

async function review(form) {
  const { parts } = form;
  if (!parts.text.value && parts.file.files.length > 0) {
    // The file could not be read, and only another attempt tells why.
    await readFile(form);
    return;
  }
  const payout = await preview(form);
  if (!payout) {
    parts.text.focus();
    return;
  }
  const choice = chosen(form);
  const expiry = choice.asset ? readLastDay(parts, choice.asset) : {};
  if (!expiry) {
    focusInvalid(parts.form);
    return;
  }
  const request = {
    account: parts.account.value,
    ...(choice.kind && { asset: choice.symbol, kind: choice.kind, lastDay: expiry.lastDay, expiry: expiryOf(payout, expiry) }),
    text: writePayments(payout.valid, choice.decimals),
    count: payout.valid.length.toLocaleString("en"),
    total: String(payout.amounts + payout.fees),
    places: payout.valid.map(({ line }) => line),
  };
  const [question, yes] = choice.asset ? ["payoutIssueConfirm", "payoutIssue"] : ["payoutConfirm", "payoutPay"];
  if (await ask(say(question), [sumOf(request), ...payout.remarks].join(" · "), say(yes))) {
    await form.deliver(request);
  }
}

function expiryOf({ valid }, expiry) {
  return valid.some(({ lastDay }) => lastDay) ? say("expiryOfLines") : expiry.text;
}

function sumOf({ asset, count, total, expiry }) {
  const sum = say(asset ? "payoutAssetSum" : "payoutSum", count, sentence(total, asset ?? symbol()));
  return expiry ? `${sum} · ${say("expiryIs", expiry)}` : sum;
}

function deliveryFor(parts, id, path) {
  return deliveryOf(parts, UNFINISHED + id, {
    send: ({ account, asset, kind, lastDay, text, places }, headers) =>
      call("POST", `${path}/payouts${query({ account, asset, kind, lastDay })}`, text, { "Content-Type": "text/csv", ...headers }).catch(
        (failure) => Promise.reject(inLines(failure, places)),
      ),
    describe: (request) => setText(parts.unfinishedSum, sumOf(request)),
    payerOf: () => id,
    done: (answer) => {
      announce(repetitionOf(answer) ?? say("payoutAccepted"));
      location.hash = `#${path}/payouts/${encodeURIComponent(answer.id)}`;
    },
  });
}

/** People look for a wrong line where it stands in their own text. */
function inLines(failure, places) {
  const line = places?.[failure.document?.operation];
  if (line) {
    failure.message = `line ${line}: ${failure.message}`;
  }
  return failure;
}

async function showEarlier(parts, path) {
  const { payouts } = await get(`${path}/payouts${query({ asset: everything() })}`);
  parts.empty.hidden = payouts.length > 0;
  fillList(parts.earlier, payouts, (payout) => payout.id, () => copy("item-payout"), (item, payout) => {
    item.link.href = `#${path}/payouts/${encodeURIComponent(payout.id)}`;
    setText(item.link, say("payoutLines", payout.lines.toLocaleString("en")));
    show(item.total, ...totalOf(payout));
    setTime(item.time, payout.createdAtMillis);
    showStates(item.states, payout.states);
  });
}
