// The tasks of an asset's issuer. They share one form, of which each shows the fields that it needs.
import { dayText } from "../days.js";
import { copy, say, setText, shortened } from "../dom.js";
import { addressFact, textFact } from "../facts.js";
import { focusInvalid, forgiveEdits, judge, memoProblem, submits } from "../forms.js";
import { offerRecipients, readRecipient } from "../recipients.js";
import { loadAsset, pathOf } from "./catalog.js";
import { orderOf, readQuantity } from "./order.js";
import { offerRecovery, recover } from "./recovery.js";
import { validityText } from "./validity.js";

/** The keys of each task's words, and of the labels of the accounts that it names. */
const TASKS = {
  issue: { title: "issue", help: "issueHelp", recipient: "recipient" },
  admit: { title: "admit", help: "admitHelp", holder: "account" },
  freeze: { title: "freeze", help: "freezeHelp", holder: "account" },
  unfreeze: { title: "unfreeze", help: "unfreezeHelp", holder: "account" },
  reclaim: { title: "reclaim", help: "reclaimHelp", holder: "reclaimFrom", recipient: "reclaimTo" },
  "hand-over": { title: "handOver", help: "handOverHelp", recipient: "newIssuer" },
  refund: { title: "refund", help: "refundHelp" },
  revoke: { title: "revokeIssue", help: "revokeIssueHelp", holder: "account" },
  appoint: { title: "appoint", help: "appointHelp", recipient: "guardian" },
};
const PARTIES = ["holder", "recipient"];

/** @param sale the transaction that a refund undoes, if the reader came from it */
export async function taskView(symbol, kind, sale = "") {
  const parts = copy("view-task");
  const asset = await loadAsset(symbol);
  if (!asset.issuerWalletId) {
    throw new Error(say("notIssuer"));
  }
  const task = TASKS[kind];
  setText(parts.asset, asset.definition.name);
  parts.back.href = `#${pathOf(symbol)}`;
  setText(parts.heading, say(task.title));
  setText(parts.help, say(task.help));
  setText(parts.symbol, `(${asset.definition.symbol})`);
  for (const field of parts.form.querySelectorAll("[data-for]")) {
    field.hidden = !field.dataset.for.split(" ").includes(kind);
  }
  for (const party of PARTIES.filter((each) => task[each])) {
    parts[party].closest(".field").hidden = false;
    setText(parts[`${party}Label`], say(task[party]));
    offerRecipients(parts[party], asset.issuer, kind === "issue" ? parts.amount : null);
  }
  offerLastDay(parts, asset);
  if (kind === "revoke") {
    // A revocation names an existing lot, so the default validity is no choice.
    parts.expiry.remove(0);
    parts.lastDay.hidden = false;
  }
  parts.sale.value = sale;
  offerRecovery(parts);
  forgiveEdits(parts.form);
  const order = orderOf(parts, asset.id);
  submits(parts.form, parts.error, () => review(parts, asset, kind, order));
  return { root: parts.root };
}

/** Fills the choice of an issue's last day. */
export function offerLastDay(parts, asset) {
  const showDay = () => (parts.lastDay.hidden = parts.expiry.value !== "day");
  setText(parts.expiry.options[0], say("expiryDefault", validityText(asset.validity)));
  parts.lastDay.min = asset.today;
  parts.expiry.onchange = showDay;
  showDay();
}

/** The `lastDay` for the API with its `text`, or undefined after marking the field as invalid. */
export function readLastDay(parts, asset) {
  const choice = parts.expiry.value;
  const day = parts.lastDay.value;
  if (!judge(parts.lastDay, choice === "day" && day < asset.today ? say("lastDayWrong", dayText(asset.today)) : "")) {
    return undefined;
  }
  if (choice === "day") {
    return { lastDay: day, text: dayText(day) };
  }
  return choice ? { lastDay: "never", text: say("neverExpires") } : { text: validityText(asset.validity) };
}

async function review(parts, asset, kind, order) {
  const task = TASKS[kind];
  const operation = { kind, asset: asset.definition.symbol };
  const facts = [textFact(say("asset"), `${asset.definition.name} (${operation.asset})`)];
  for (const party of PARTIES.filter((each) => task[each])) {
    operation[party] = await readRecipient(parts[party]);
    facts.push(addressFact(say(task[party]), operation[party]));
  }
  if (kind === "refund") {
    operation.sale = parts.sale.value.trim().toLowerCase();
    judge(parts.sale, /^[0-9a-f]{64}$/.test(operation.sale) ? "" : say("refundSaleWrong"));
    facts.push(textFact(say("refundSale"), shortened(operation.sale)));
  }
  const namesLot = kind === "issue" || kind === "revoke";
  const mayTakeAll = kind === "reclaim" || kind === "refund";
  if (namesLot || (mayTakeAll && parts.amount.value.trim())) {
    operation.quantity = readQuantity(parts.amount, asset.definition);
  } else if (mayTakeAll) {
    facts.push(textFact(say("amount"), say("allOf", operation.asset)));
  }
  if (namesLot) {
    const expiry = readLastDay(parts, asset);
    operation.lastDay = expiry?.lastDay;
    facts.push(textFact(say("expiry"), expiry?.text));
  }
  const memo = parts.memo.value;
  judge(parts.memo, memoProblem(memo));
  if (parts.form.querySelector("[aria-invalid=true]")) {
    focusInvalid(parts.form);
    return;
  }
  if (parts.lost.checked) {
    await recover(parts.root, operation, facts);
    return;
  }
  const operations = [operation];
  const words = { title: say(task.title), yes: say("confirm"), help: say(task.help), facts };
  await order({ walletId: asset.issuerWalletId, account: asset.issuerAccount, memo, operations, ...words });
}
