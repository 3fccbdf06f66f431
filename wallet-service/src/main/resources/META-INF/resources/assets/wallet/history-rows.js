// The rows of a wallet's payments.
import { memoOf, operationsOf, showSummary, sumsOf } from "./asset/operations.js";
import { say, setOptional, setText, setTime } from "./dom.js";
import { linkReceived, linkTransfer } from "./explorer.js";
import { show } from "./money.js";
import { showParty } from "./names.js";
import { symbol } from "./network.js";
import { showPayoutState, totalOf } from "./payouts.js";
import { isUnpaid, showReceivedState, showState } from "./states.js";

/** A payment in a block has that block's time, as it has for its recipient and in statements. */
export function timeOfSent(sent) {
  return sent.blockAtMillis ?? sent.createdAtMillis;
}

export function fillTransfer(parts, transfer) {
  parts.link.href = `#/transfers/${encodeURIComponent(transfer.id)}`;
  if (transfer.kind === "assets") {
    showSummary(parts, operationsOf(transfer));
  } else {
    if (transfer.kind === "payment") {
      showParty(parts.to, transfer.recipient, "toWhom");
    } else {
      setText(parts.to, say("gapFiller"));
    }
    show(parts.amount, -BigInt(transfer.amount), symbol());
  }
  showState(parts.state, transfer);
  parts.amount.classList.toggle("gone", isUnpaid(transfer.state));
  linkTransfer(parts.explorer, transfer);
  setTime(parts.time, timeOfSent(transfer));
  setOptional(parts.memo, memoOf(transfer));
}

export function fillReceived(parts, payment, path) {
  parts.link.href = `#${path}/received/${encodeURIComponent(payment.id)}`;
  if (payment.kind === "assets") {
    showSummary(parts, payment.operations, payment);
  } else {
    if (payment.sender) {
      showParty(parts.to, payment.sender, "fromWhom");
    } else {
      setText(parts.to, say("reward"));
    }
    show(parts.amount, payment.amount, symbol(), "+");
  }
  const gains = payment.kind !== "assets" || sumsOf(payment.operations, payment).every(({ plus }) => plus);
  parts.amount.classList.toggle("in", gains && payment.state === "final");
  parts.amount.classList.toggle("gone", payment.state === "orphaned");
  showReceivedState(parts.state, payment);
  linkReceived(parts.explorer, payment);
  if (payment.atMillis !== undefined) {
    setTime(parts.time, payment.atMillis);
  }
  setOptional(parts.memo, memoOf(payment));
}

export function fillPayout(parts, payout, path) {
  const issues = payout.kind === "issue";
  const [total, unit] = totalOf(payout);
  parts.link.href = `#${path}/payouts/${encodeURIComponent(payout.id)}`;
  setText(parts.to, say(issues ? "issueRow" : "payoutRow", payout.lines.toLocaleString("en")));
  show(parts.amount, issues ? total : -total, unit);
  showPayoutState(parts.state, payout);
  setTime(parts.time, payout.createdAtMillis);
}
