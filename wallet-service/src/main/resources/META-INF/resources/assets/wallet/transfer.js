// One payment: how far it is, what it is, and the log that tells how it came there.
import { nameOfActor } from "./actor.js";
import { call, explain, explainReason, get, post, query, saveAnswer } from "./api.js";
import { asRequested, fillOperations, fullMemoFacts, memoOf, operationsOf, sizesOf } from "./asset/operations.js";
import { announce, ask, clockText, copy, fillList, once, say, setText, setTime, timeText } from "./dom.js";
import { linkTransfer } from "./explorer.js";
import { fillAddress, fillBlock, fillCode, fillFacts } from "./facts.js";
import { clicks } from "./forms.js";
import { holdTitleOf } from "./hold/operations.js";
import { amountProblem, parseCoins, sentence, show, showAll } from "./money.js";
import { getNamed, labelOf } from "./names.js";
import { hasAssets, hasRefunds, status, symbol } from "./network.js";
import { confirmationsText, isFinalAtOnce, isOpen, isUnpaid, showState, stateName } from "./states.js";

const STEPS = ["requested", "reserved", "signed", "submitted", "mined", "final"];
/** The wallet itself, and any caller of a wallet without keys. */
const NOBODY = ["wallet", "local"];
const KEY_OF_APPROVAL = "approval ";
const EXPLANATIONS = {
  requested: "eventRequested",
  reserved: "eventReserved",
  signed: "eventSigned",
  submitted: "eventSubmitted",
  mined: "eventMined",
  final: "eventFinal",
};

export async function transferView(id) {
  const parts = copy("view-transfer");
  let transfer;
  let approval;
  const refresh = async () => {
    transfer = await getNamed(`/transfers/${encodeURIComponent(id)}`);
    approval ??= approvalOf(transfer);
    showTransfer(parts, transfer, await approval);
  };
  await refresh();
  const wallet = await get(`/wallets/${encodeURIComponent(transfer.walletId)}`);
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#/wallets/${encodeURIComponent(transfer.walletId)}`;
  parts.raise.addEventListener("click", () => raiseFee(transfer, refresh));
  parts.cancel.addEventListener("click", () => once(parts.cancel, () => cancel(parts, transfer, refresh)));
  clicks(parts.receipt, parts.error, () => saveAnswer(`/transfers/${encodeURIComponent(id)}/receipt`, `receipt-${id}.json`));
  return { root: parts.root, refresh, poll: refresh };
}

/** The request that became this transfer has the same key. One without a key gives the transfer `approval ID` as its key. */
async function approvalOf({ id, idempotencyKey: key }) {
  const load = async () => {
    if (key?.startsWith(KEY_OF_APPROVAL)) {
      return [await get(`/approvals/${encodeURIComponent(key.slice(KEY_OF_APPROVAL.length))}`)];
    }
    // Only the wallet's own keys have a space.
    return key && !key.includes(" ") ? (await get(`/approvals${query({ idempotencyKey: key })}`)).approvals : [];
  };
  // The payment's state matters more than this name.
  return (await load().catch(() => [])).find(({ transferId }) => transferId === id);
}

function showTransfer(parts, transfer, approval) {
  showState(parts.state, transfer);
  if (transfer.kind === "assets") {
    const pays = transfer.operations.some(({ kind }) => ["transfer", "redeem"].includes(kind));
    setText(parts.title, holdTitleOf(transfer) ?? say(pays ? "transfer" : "assetRequest"));
    showAll(parts.amount, sizesOf(transfer.operations));
    const view = { memo: transfer.memo && memoOf(transfer), path: `/wallets/${encodeURIComponent(transfer.walletId)}` };
    fillOperations(parts.operations, [...operationsOf(transfer), ...asRequested(transfer.leftOut ?? [])], view);
  } else {
    show(parts.amount, transfer.amount, symbol());
  }
  parts.receipt.hidden = !hasAssets() || transfer.state !== "final" || transfer.formerChain;
  showSteps(parts, transfer);
  linkTransfer(parts.explorer, transfer);
  parts.reason.hidden = !transfer.reasonCode && !transfer.formerChain;
  if (transfer.formerChain && !transfer.reasonCode) {
    parts.reason.className = "notice warn";
    setText(parts.reason, say("formerChainHelp"));
  }
  if (transfer.reasonCode) {
    parts.reason.className = `notice ${isUnpaid(transfer.state) ? "bad" : "warn"}`;
    const canceller = cancellerOf(transfer);
    if (canceller) {
      setText(parts.reason, say("cancelledBy", nameOfActor(canceller)));
    } else {
      explainReason(parts.reason, transfer.reasonCode, transfer.reason);
    }
  }
  const mayChange = isOpen(transfer) && transfer.state !== "mined" && transfer.kind !== "mend" && !transfer.cancelling;
  parts.actions.hidden = !mayChange;
  setText(parts.cancel, say(holdTitleOf(transfer) ? "cancelRequest" : "cancelTransfer"));
  parts.raise.hidden = transfer.transactionId === undefined || Boolean(status().standstill);
  fillFacts(parts.facts, facts(transfer, approval));
  fillList(parts.history, transfer.history, (event) => event.version, () => copy("item-event"), (item, event) => {
    setTime(item.time, event.atMillis, false);
    setText(item.state, stateName(event.state));
    setText(item.what, say(explanationOf(event, transfer.history[transfer.history.indexOf(event) - 1])));
    setText(item.cause, event.actor && event.actor !== "wallet" ? `${event.cause} (${nameOfActor(event.actor)})` : event.cause);
  });
}

/** Nobody can change a payment after its cancellation, so the last change by a caller is that cancellation. */
function cancellerOf({ reasonCode, history }) {
  const changes = history.slice(1).filter(({ actor }) => actor && actor !== "wallet");
  return reasonCode === "cancelled" ? changes.at(-1)?.actor : undefined;
}

function explanationOf(event, before) {
  const inBlock = (step) => step?.state === "mined" || step?.state === "final";
  if (inBlock(before) && !inBlock(event)) {
    return "eventUndone";
  }
  if (before && STEPS.includes(event.state) && STEPS.indexOf(event.state) <= STEPS.indexOf(before.state)) {
    return event.state === "signed" && event.actor !== "wallet" ? "eventChanged" : "eventUpdated";
  }
  return EXPLANATIONS[event.state] ?? "eventUnpaid";
}

/** The way from request to final, as far as the last time through it: a reorganisation goes back. */
function showSteps(parts, transfer) {
  const ended = isUnpaid(transfer.state);
  parts.steps.hidden = ended;
  const reached = STEPS.indexOf(transfer.state);
  const times = new Map(transfer.history.map((event) => [event.state, event.atMillis]));
  fillList(parts.steps, STEPS, (step) => step, () => copy("item-step"), (item, step) => {
    const at = STEPS.indexOf(step);
    setText(item.label, stateName(step));
    item.root.className = at <= reached ? "done" : "";
    item.root.toggleAttribute("aria-current", false);
    if (at === reached) {
      item.root.setAttribute("aria-current", "step");
    }
    const ofBlock = step === "mined" || step === "final" ? transfer.blockAtMillis : undefined;
    const time = at <= reached ? (ofBlock ?? times.get(step)) : undefined;
    setText(item.when, time === undefined ? "" : clockText(time));
  });
}

function facts(transfer, approval) {
  const text = (value) => (element) => setText(element, String(value));
  const address = (value) => (element) => fillAddress(element, value);
  const all = [
    ...(transfer.kind === "assets" ? [] : [[say("to"), address(transfer.recipient)]]),
    [say(holdTitleOf(transfer) ? "account" : "from"), address(transfer.sender)],
    [say("fee"), text(sentence(transfer.offeredFee ?? transfer.fee, symbol()))],
  ];
  if (transfer.memo && memoOf(transfer)) {
    all.push([say("memo"), text(memoOf(transfer))]);
  }
  if (transfer.confirmations !== undefined && !isFinalAtOnce()) {
    all.push([say("confirmations"), text(confirmationsText(transfer))]);
  }
  if (transfer.height !== undefined) {
    all.push([say("inBlock"), (element) => fillBlock(element, transfer)]);
  }
  if (transfer.blockAtMillis !== undefined) {
    all.push([say("blockTime"), text(timeText(transfer.blockAtMillis))]);
  }
  if (transfer.transactionId) {
    all.push([say("transactionId"), (element) => fillCode(element, transfer.transactionId)]);
  }
  const redeemed = transfer.operations?.find(({ kind }) => kind === "redeem");
  if (redeemed && transfer.state === "final" && hasRefunds()) {
    const link = Object.assign(document.createElement("a"), { href: `#/assets/${redeemed.symbol}/refund/${transfer.transactionId}` });
    setText(link, say("refund"));
    all.push([say("issuerTasks"), (element) => element.replaceChildren(link)]);
  }
  if (transfer.nonce !== undefined) {
    all.push([say("nonce"), text(transfer.nonce)]);
  }
  if (transfer.expiresAtMillis) {
    all.push([say("deadline"), text(timeText(transfer.expiresAtMillis))]);
  } else if (transfer.kind !== "assets") {
    all.push([say("validUntil"), text(Number(transfer.validUntil) === 0 ? say("always") : transfer.validUntil)]);
  } else if (transfer.validUntilMillis) {
    all.push([say("deadline"), text(timeText(transfer.validUntilMillis))]);
  }
  all.push([say("asked"), text(timeText(approval?.createdAtMillis ?? transfer.createdAtMillis))]);
  const requester = approval?.requestedBy ?? transfer.history[0]?.actor;
  if (requester && !NOBODY.includes(requester)) {
    all.push([say("askedBy"), text(nameOfActor(requester))]);
  }
  if (approval) {
    all.push([say("approvedBy"), text(`${nameOfActor(approval.decidedBy)} · ${timeText(approval.decidedAtMillis)}`)]);
  }
  return [...all, ...fullMemoFacts(transfer)];
}

function raiseFee(transfer, refresh) {
  const parts = copy("dialog-fee");
  document.body.append(parts.root);
  parts.no.addEventListener("click", () => parts.root.close());
  parts.root.addEventListener("close", () => parts.root.remove());
  parts.form.addEventListener("submit", (event) => {
    event.preventDefault();
    once(parts.form.querySelector("button"), async () => {
      const fee = parseCoins(parts.fee.value);
      if (fee === null) {
        parts.error.textContent = say(...amountProblem(parts.fee.value));
        return;
      }
      try {
        await call("POST", `${pathOf(transfer)}/fee`, `{"fee":${fee}}`);
        parts.root.close();
        announce(say("feeRaised"));
        await refresh();
      } catch (failure) {
        explain(parts.error, failure);
      }
    });
  });
  parts.root.showModal();
}

async function cancel(parts, transfer, refresh) {
  const [question, help] = holdTitleOf(transfer) ? ["cancelRequestAsk", "cancelRequestHelp"] : ["cancelAsk", "cancelHelp"];
  if (!(await ask(say(question), say(help), parts.cancel.textContent))) {
    return;
  }
  try {
    await post(`${pathOf(transfer)}/cancel`);
    announce(say("cancelled"));
    await refresh();
  } catch (failure) {
    explain(parts.error, failure);
  }
}

function pathOf(transfer) {
  return `/wallets/${encodeURIComponent(transfer.walletId)}/transfers/${encodeURIComponent(transfer.id)}`;
}
