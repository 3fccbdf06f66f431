// The preview of a payout: each line with its recipient or its problem, and the totals.
import { copy, fillList, say, setOptional, setText } from "./dom.js";
import { MAX_MEMO_BYTES, bytesOf, feeFor } from "./fees.js";
import { sentence } from "./money.js";
import { resolve, showParty } from "./names.js";

/** Of a longer table, the preview shows this many valid lines and this many lines with problems. */
const MAX_SHOWN = 50;

/** Resolves names, adds fees and checks each line. The totals cover the valid lines. */
export function checkPayout(payments, fees) {
  const lines = payments.map((payment) => checkLine(payment, fees));
  const valid = lines.filter((line) => !line.problem);
  const sum = (field) => valid.reduce((total, line) => total + (line[field] ?? 0n), 0n);
  return { valid, wrong: lines.filter((line) => line.problem), amounts: sum("mon"), fees: sum("fee") };
}

function checkLine(payment, fees) {
  const { address, problem } = resolve(payment.recipient);
  const bytes = bytesOf(payment.memo);
  const problems = [
    problem && say(problem),
    payment.problem && say(payment.problem.words, ...payment.problem.values),
    payment.mon === 0n && say("amountNone"),
    bytes > MAX_MEMO_BYTES && say("memoLong", bytes),
  ];
  return {
    ...payment,
    recipient: address ?? payment.recipient,
    fee: payment.fee ?? (fees && feeFor(fees, "soon", payment.memo)),
    problem: problems.filter(Boolean).join(" "),
  };
}

export function showPayout(parts, { valid, wrong, amounts, fees }, symbol) {
  const shown = [...valid.slice(0, MAX_SHOWN), ...wrong.slice(0, MAX_SHOWN)].sort((a, b) => a.line - b.line);
  const hidden = valid.length + wrong.length - shown.length;
  fillList(parts.lines, shown, (line) => line.line, () => copy("item-payout-line"), (item, line) => {
    item.root.classList.toggle("wrong", Boolean(line.problem));
    setText(item.number, String(line.line));
    showParty(item.recipient, line.recipient);
    setText(item.amount, line.mon === undefined ? "–" : sentence(line.mon, symbol));
    setOptional(item.memo, line.memo);
    setOptional(item.problem, line.problem);
  });
  setOptional(parts.rest, hidden ? say("payoutRest", hidden.toLocaleString("en")) : "");
  setText(parts.count, say("payoutLines", valid.length.toLocaleString("en")));
  setText(parts.sum, sentence(amounts, symbol));
  setText(parts.costFee, sentence(fees, symbol));
  setText(parts.costTotal, sentence(amounts + fees, symbol));
}
