// One payment that came in: from whom, in which block, and how sure it is.
import { get } from "./api.js";
import { fillOperations, fullMemoFacts, memoOf, sumsOf } from "./asset/operations.js";
import { copy, say, setOptional, setText, timeText } from "./dom.js";
import { linkReceived } from "./explorer.js";
import { fillAddress, fillBlock, fillCode, fillFacts } from "./facts.js";
import { holdTitleOf } from "./hold/operations.js";
import { incomingOf } from "./incoming.js";
import { show, showAll } from "./money.js";
import { labelOf, learnNames } from "./names.js";
import { status, symbol } from "./network.js";
import { confirmationsText, showReceivedState } from "./states.js";

export async function receivedView(walletId, id) {
  const path = `/wallets/${encodeURIComponent(walletId)}`;
  const parts = copy("view-received");
  const wallet = await get(path);
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  const loadIncoming = incomingOf(path);
  let payment;
  const refresh = async () => {
    const incoming = payment?.block ? [] : (await loadIncoming()).payments;
    const pending = incoming.find((each) => each.id === id);
    payment = await load(path, id, pending, payment);
    await learnNames(payment);
    showPayment(parts, payment, wallet, path);
  };
  await refresh();
  return { root: parts.root, refresh, poll: refresh };
}

/** The stored payment, or else the pending one. A pending payment that vanished was dropped or replaced. */
async function load(path, id, pending, before) {
  const checkedHeight = status().followedHeight;
  if (pending) {
    const { received } = await get(`${path}/received`);
    return received.find((each) => each.id === id) ?? { ...pending, checkedHeight };
  }
  if (before && !before.block && before.checkedHeight === checkedHeight) {
    return { ...before, state: "dropped" };
  }
  try {
    return await get(`${path}/received/${encodeURIComponent(id)}`);
  } catch (failure) {
    if (before && failure.code === "unknown-payment") {
      return { ...before, checkedHeight, state: "dropped" };
    }
    throw failure;
  }
}

function showPayment(parts, payment, wallet, path) {
  linkReceived(parts.explorer, payment);
  showReceivedState(parts.state, payment);
  if (payment.kind === "assets") {
    const gains = sumsOf(payment.operations, payment).some(({ plus }) => plus);
    setText(parts.title, holdTitleOf(payment) ?? say(gains ? "received" : "assetRequest"));
    showAll(parts.amount, sumsOf(payment.operations, payment));
    fillOperations(parts.operations, payment.operations, { received: payment, memo: memoOf(payment), path });
  } else {
    show(parts.amount, payment.amount, symbol(), "+");
  }
  const gone = payment.formerChain || payment.state === "orphaned";
  parts.help.className = `notice ${gone ? "bad" : "warn"}`;
  setOptional(parts.help, helpOf(payment));
  fillFacts(parts.facts, facts(payment, wallet));
}

function helpOf(payment) {
  if (payment.formerChain) {
    return say("formerChainHelp");
  }
  if (payment.state === "orphaned") {
    return say("orphanedHelp");
  }
  if (!payment.block) {
    return say("incomingHelp");
  }
  return payment.state === "final" ? "" : say("notFinalHelp", status().confirmations);
}

function facts(payment, wallet) {
  const text = (value) => (element) => setText(element, String(value));
  const parties = [
    [say("from"), payment.sender ? (element) => fillAddress(element, payment.sender) : text(say("reward"))],
    [say("to"), (element) => fillAddress(element, payment.recipient)],
  ];
  // Nothing is paid from the sender of a hold's operation to its reader. The terms name the payer and the payee.
  const all = holdTitleOf(payment) ? [[say("sentBy"), parties[0][1]]] : parties;
  if (wallet.accounts.length > 1) {
    const account = wallet.accounts.find((each) => each.index === payment.account);
    all.push([say("toAccount"), text(account?.label ?? say("accountNumber", payment.account))]);
  }
  if (memoOf(payment)) {
    all.push([say("memo"), text(memoOf(payment))]);
  }
  if (payment.confirmations !== undefined) {
    all.push([say("confirmations"), text(confirmationsText(payment))]);
  }
  if (payment.block) {
    all.push([say("inBlock"), (element) => fillBlock(element, payment)]);
    all.push([say("blockTime"), text(timeText(payment.atMillis))]);
  }
  if (payment.kind !== "reward") {
    all.push([say("transactionId"), (element) => fillCode(element, payment.transactionId ?? payment.id)]);
  }
  return [...all, ...fullMemoFacts(payment)];
}
