// Operations on assets in words. `received` is the received payment that they belong to, and absent for own requests.
import { explainReason } from "../api.js";
import { dayText, plusDays } from "../days.js";
import { copy, fillList, say, setOptional, setText } from "../dom.js";
import { groupBy } from "../groups.js";
import { fillHoldOperation, holdFigures, holdSummary, holdWords } from "../hold/operations.js";
import { exact, sentence, showAll } from "../money.js";
import { partyOf } from "../names.js";
import { isDone } from "../states.js";
import { pathOf } from "./catalog.js";

/** The words for each kind of operation, and for the same while it is only requested. */
const WORDS = {
  define: ["didDefine", "toDefine"],
  issue: ["didIssue", "toIssue"],
  transfer: ["toWhom", "toWhom"],
  redeem: ["didRedeem", "toRedeem"],
  admit: ["didAdmit", "toAdmit"],
  freeze: ["didFreeze", "toFreeze"],
  unfreeze: ["didUnfreeze", "toUnfreeze"],
  reclaim: ["didReclaim", "toReclaim"],
  "hand-over": ["didHandOver", "toHandOver"],
  certify: ["didCertify", "toCertify"],
  refund: ["didRefund", "toRefund"],
  revoke: ["didRevoke", "toRevoke"],
  appoint: ["didAppoint", "toAppoint"],
};

/** The words for the points that a sale gives, by the API's `shownAs`: for the issuer, and for the customer. */
const EARNINGS = {
  earning: { did: "didEarning", got: "gotEarning", sign: 1 },
  "take-back": { did: "didTakeBack", got: "gotTakeBack", sign: -1 },
};

/** The same operations, marked as not carried out. */
export function asRequested(operations) {
  return operations.map((operation) => ({ ...operation, requested: true }));
}

/** The operations of a transfer. The words for a release depend on its sender. */
export function operationsOf(transfer) {
  return transfer.operations.map((operation) => ({ ...operation, sender: transfer.sender, requested: !isDone(transfer) }));
}

/** An issuer can name any shop, so the words also name the issuer who signed. */
function atShop(key, shop, { sender }) {
  const words = say(key, partyOf(shop ?? sender));
  return shop && shop !== sender ? say("signedBy", words, partyOf(sender)) : words;
}

/** What an operation does, and its sign for the reader's balance: 1, -1, or 0 if that does not change. */
function read({ kind, shownAs, holder, recipient, shop, earnedAt, symbol, day, requested }, received) {
  const earning = !requested && EARNINGS[shownAs];
  if (earning) {
    return received ? [atShop(earning.got, earnedAt, received), earning.sign] : [say(earning.did, partyOf(recipient ?? holder)), 0];
  }
  if (shownAs === "refund" && !recipient && !requested) {
    return [say("rowRefund"), 0];
  }
  if (received) {
    const sender = partyOf(received.sender);
    if (kind === "reclaim") {
      return holder === received.recipient ? [say("gotReclaimed", sender), -1] : [say("gotMoved", partyOf(holder)), 1];
    }
    if (kind === "refund") {
      return recipient === received.recipient ? [atShop("gotRefund", shop, received), 1] : [say("didRefund", partyOf(recipient)), 0];
    }
    if (kind === "revoke") {
      return [say("gotRevoked", sender), -1];
    }
    return kind === "redeem" ? [say("gotRedeemed", sender), 0] : [say("fromWhom", sender), 1];
  }
  if (kind === "refund" && !recipient) {
    return [say("refund"), 0];
  }
  const parties = [holder, recipient].filter(Boolean).map(partyOf);
  const spends = ["transfer", "redeem"].includes(kind);
  const values = spends || ["issue", "reclaim", "refund", "revoke"].includes(kind) ? parties : [symbol, day ? dayText(day) : parties[0]];
  return [say(WORDS[kind][requested ? 1 : 0], ...values), spends ? -1 : 0];
}

/** The main operation first. That is one that moves an amount, because the amount stands beside its name. */
function ranked(operations) {
  const rank = ({ quantity, secondary }) => (quantity === undefined ? 2 : 0) + (secondary ? 1 : 0);
  return [...operations].sort((a, b) => rank(a) - rank(b));
}

/** The memo of a sent or received payment, without the marks of sales and refunds. */
export function memoOf({ memo, operations = [] }) {
  const marked = ranked(operations).find((operation) => operation.shownMemo !== operation.memo);
  return marked?.shownMemo ?? (memo || operations.find((operation) => operation.memo)?.memo);
}

/** The rows of a payment's details for the memos that are shown shorter than they were signed. */
export function fullMemoFacts({ operations = [] }) {
  const memos = new Set(operations.filter(({ memo, shownMemo }) => memo !== shownMemo).map(({ memo }) => memo));
  return memos.size > 0 ? [[say("fullMemo"), (element) => setText(element, [...memos].join(" · "))]] : [];
}

function isPartOfRefund({ shownAs, shownMemo, asset, holder }, operations) {
  const isItsRefund = (other) => other.kind === "refund" && other.asset === asset && other.recipient === holder && other.shownMemo === shownMemo;
  return shownAs === "take-back" && operations.some(isItsRefund);
}

function titleOf(operations, received) {
  const [before, last] = operations;
  if (operations.length === 2 && before.day < last.day && before.symbol === last.symbol && !last.requested) {
    return say("didCertify", last.symbol, say("period", dayText(plusDays(before.day, 1)), dayText(last.day)));
  }
  // A request counts all of its operations, because somebody may have to approve it.
  const named = ranked(operations).filter((operation) => operation.requested || !isPartOfRefund(operation, operations));
  const [first, ...others] = new Set(named.map((operation) => (operation.hold ? holdWords(operation, received) : read(operation, received)[0])));
  return others.length > 0 ? say("andMore", first, others.length) : (first ?? say("gapFiller"));
}

function figuresOf(operation, received) {
  const { hold, quantity, symbol, secondary } = operation;
  if (hold) {
    return holdFigures(operation, received);
  }
  return quantity === undefined ? [] : [{ size: exact(quantity), symbol, sign: read(operation, received)[1], secondary }];
}

/** One { amount, symbol, plus } for each asset and direction. */
export function sumsOf(operations, received) {
  const figures = ranked(operations).flatMap((operation) => figuresOf(operation, received));
  const groups = groupBy(figures, ({ symbol, sign, secondary }) => `${symbol} ${sign} ${secondary}`);
  return Array.from(groups.values(), (group) => {
    const [{ symbol, sign }] = group;
    const amount = group.reduce((sum, { size }) => sum + size, 0n);
    return { amount: sign < 0 ? -amount : amount, symbol, plus: sign > 0 ? "+" : "" };
  });
}

/** The same without signs, for a request. A take keeps them, because it can both pay and get something. */
export function sizesOf(operations) {
  const sums = sumsOf(operations);
  return operations.some(({ kind }) => kind === "take")
    ? sums
    : sums.map(({ amount, symbol }) => ({ amount: amount < 0n ? -amount : amount, symbol, plus: "" }));
}

/** A request in one line. */
export function summaryOf(operations) {
  if (operations.length === 1 && operations[0].hold) {
    return holdSummary(operations[0]);
  }
  return [sizesOf(operations).map(({ amount, symbol }) => sentence(amount, symbol)).join(" + "), titleOf(asRequested(operations))]
    .filter(Boolean)
    .join(" · ");
}

/** Fills `to` and `amount` of a row. */
export function showSummary(parts, operations, received) {
  setText(parts.to, titleOf(operations, received));
  showAll(parts.amount, sumsOf(operations, received));
}

/** The last day of what an operation adds, or of each lot that it takes from. */
function expiriesOf({ lastDay, lots = [], symbol }) {
  const until = (day) => (day && day !== "never" ? say("validThrough", dayText(day)) : say("neverExpires"));
  if (lots.length > 1) {
    return lots.map((lot) => say("lotOf", sentence(exact(lot.quantity), symbol), until(lot.lastDay)));
  }
  const day = lastDay ?? lots[0]?.lastDay;
  return day ? [until(day)] : [];
}

/** Fills a list with each operation. A `memo` that the view shows already is left out. */
export function fillOperations(list, operations, view = {}) {
  const make = ([, { hold }]) => copy(hold ? "item-hold-operation" : "item-operation");
  fillList(list, [...operations.entries()], ([at]) => at, make, (item, [, operation]) => {
    (operation.hold ? fillHoldOperation : fillOperation)(item, operation, view);
    item.reason.hidden = !operation.reasonCode;
    if (operation.reasonCode) {
      explainReason(item.reason, operation.reasonCode, operation.reason);
    }
  });
}

function fillOperation(item, operation, { received, memo }) {
  const { kind, quantity, symbol } = operation;
  setText(item.what, read(operation, received)[0]);
  setOptional(item.parties, !received && [operation.holder, operation.recipient].filter(Boolean).join("\n→ "));
  setText(item.amount, quantity !== undefined ? sentence(exact(quantity), symbol) : kind === "reclaim" ? say("allOf", symbol) : symbol);
  item.amount.href = `#${pathOf(symbol)}`;
  const ownMemo = operation.requested ? operation.memo : (operation.shownMemo ?? operation.memo);
  setOptional(item.note, [...expiriesOf(operation), ownMemo !== memo && ownMemo].filter(Boolean).join(" · "));
}
