// The rows of a wallet's history.
import { memoOf, operationsOf, showSummary, sumsOf } from "./asset/operations.js";
import { say, setOptional, setText, setTime } from "./dom.js";
import { showChange, wordsOf } from "./entries.js";
import { linkReceived, linkToExplorer, linkTransfer } from "./explorer.js";
import { exact, show } from "./money.js";
import { partyOf, showParty } from "./names.js";
import { status, symbol } from "./network.js";
import { isUnpaid, showReceivedState, showState } from "./states.js";

export function fillEntry(parts, entry, path) {
  if (entry.cancelled) {
    fillTransfer(parts, entry.cancelled);
    setTime(parts.time, entry.atMillis);
    return;
  }
  const { counterparty, transactionId, height } = entry;
  const link = detailsOf(entry, path);
  if (link) {
    parts.link.href = link;
  }
  parts.to.title = counterparty ?? "";
  const party = counterparty && partyOf(counterparty);
  setText(parts.to, entry.offer ? say(entry.offer.isDeclined ? "gotDeclined" : "offerReturned", party) : wordsOf(entry, party));
  showChange(parts.amount, entry, entry.symbol);
  if (!entry.final) {
    parts.amount.classList.remove("in");
  }
  const confirmations = height === undefined ? undefined : Math.max(1, status().followedHeight - height + 1);
  showState(parts.state, { state: entry.final ? "final" : "mined", confirmations });
  const page = transactionId ? `/tx/${transactionId}` : height !== undefined && `/block/${height}`;
  linkToExplorer(parts.explorer, page, [entry.address, counterparty]);
  setTime(parts.time, entry.atMillis);
  setOptional(parts.memo, [entry.shownMemo ?? entry.memo, entry.reference].filter(Boolean).join(" · "));
}

/** The page of the coins that were received, or of the request. Other entries have only the explorer's. */
function detailsOf({ kind, quantity, transactionId, transferId }, path) {
  if (kind === "payment" && exact(quantity) > 0n) {
    return `#${path}/received/${encodeURIComponent(transactionId)}`;
  }
  return transferId && `#/transfers/${encodeURIComponent(transferId)}`;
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
  // A payment in a block has that block's time, as its entries have.
  setTime(parts.time, transfer.blockAtMillis ?? transfer.createdAtMillis);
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
