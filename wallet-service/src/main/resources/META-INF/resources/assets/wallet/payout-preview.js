// The preview of a payout: each line with its recipient or its problem, and the totals.
import { dayText } from "./days.js";
import { copy, fillList, say, setOptional, setText } from "./dom.js";
import { feeFor } from "./fees.js";
import { groupBy } from "./groups.js";
import { sentence } from "./money.js";
import { resolve, showParty } from "./names.js";
import { exceeded, limitProblem, recipientProblem } from "./policy.js";

/** Of a longer table, the preview shows this many valid lines and this many lines with problems. */
const MAX_SHOWN = 50;

/** A remark names this many lines or columns. */
const MAX_LISTED = 20;

/** Resolves names, adds fees and checks each line. Lines of 0 are skipped. The totals cover the valid lines. */
export function checkPayout({ payments, ignored }, choice, fees, policy) {
  const skipped = payments.filter(({ mon }) => mon === 0n);
  const lines = payments.filter(({ mon }) => mon !== 0n).map((payment) => checkLine(payment, choice, fees, policy));
  const valid = lines.filter((line) => !line.problem);
  const sum = (field) => valid.reduce((total, line) => total + (line[field] ?? 0n), 0n);
  const remarks = remarksOn(valid, skipped, ignored);
  return { valid, wrong: lines.filter((line) => line.problem), amounts: sum("mon"), fees: sum("fee"), remarks };
}

/** What the reader should know before paying, although nothing is wrong. */
function remarksOn(valid, skipped, ignored) {
  const equal = groupBy(valid, ({ recipient, mon, memo, lastDay }) => JSON.stringify([recipient.toLowerCase(), String(mon), memo, lastDay]));
  const repeated = [...equal.values()].filter((group) => group.length > 1);
  const listed = (items) => items.slice(0, MAX_LISTED).join(", ") + (items.length > MAX_LISTED ? ", …" : "");
  return [
    repeated.length > 0 && say("payoutRepeated", listed(repeated.map((group) => group.slice(0, MAX_LISTED).map(({ line }) => line).join(" = ")))),
    ignored.length > 0 && say("payoutIgnored", listed(ignored)),
    skipped.length > 0 && say("payoutSkipped", listed(skipped.map(({ line }) => line))),
  ].filter(Boolean);
}

function checkLine(payment, { symbol, asset }, fees, policy) {
  const { address, problem } = resolve(payment.recipient);
  const today = asset?.today;
  const fee = payment.fee ?? (fees && feeFor(fees, "soon", payment.memo));
  const problems = [
    payment.problem ?? (problem && say(problem)),
    payment.lastDay < today && say("lastDayWrong", dayText(today)),
    address && !payment.problem && policyProblem(policy, address, { amount: payment.mon + (fee ?? 0n), symbol }),
  ];
  return {
    ...payment,
    recipient: address ?? payment.recipient,
    fee,
    problem: problems.filter(Boolean).join(" "),
  };
}

/** A payout cannot wait for an approval. */
function policyProblem(policy, address, cost) {
  const approvalLimit = exceeded(policy, cost, "approvalAbove");
  return recipientProblem(policy, address) || limitProblem(policy, cost) || (approvalLimit && say("payoutNeedsApproval", approvalLimit));
}

export function showPayout(parts, { valid, wrong, amounts, fees, remarks }, symbol) {
  const shown = [...valid.slice(0, MAX_SHOWN), ...wrong.slice(0, MAX_SHOWN)].sort((a, b) => a.line - b.line);
  const hidden = valid.length + wrong.length - shown.length;
  fillList(parts.lines, shown, (line) => line.line, () => copy("item-payout-line"), (item, line) => {
    item.root.classList.toggle("wrong", Boolean(line.problem));
    setText(item.number, String(line.line));
    showParty(item.recipient, line.recipient);
    setText(item.amount, line.mon === undefined ? "–" : sentence(line.mon, symbol));
    const until = line.lastDay && (line.lastDay === "never" ? say("neverExpires") : say("validThrough", dayText(line.lastDay)));
    setOptional(item.memo, [until, line.memo].filter(Boolean).join(" · "));
    setOptional(item.problem, line.problem);
  });
  setOptional(parts.remarks, remarks.join("\n"));
  setOptional(parts.rest, hidden ? say("payoutRest", hidden.toLocaleString("en")) : "");
  setText(parts.count, say("payoutLines", valid.length.toLocaleString("en")));
  setText(parts.sum, sentence(amounts, symbol));
  setText(parts.costFee, sentence(fees, symbol));
  setText(parts.costTotal, sentence(amounts + fees, symbol));
}
