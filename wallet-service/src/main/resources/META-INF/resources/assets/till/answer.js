// The one large answer to a request. It is green only for the present sale, after the wallet has called that final.
import { explain, explainReason, post } from "../wallet/api.js";
import { copy, say, setOptional, setText, timeText } from "../wallet/dom.js";
import { exact, sentence, show } from "../wallet/money.js";
import { debtText, plainCode, timeOfDay } from "../card/texts.js";
import { cancelRequest, hasEnded, isOlder } from "./requests.js";
import { forget } from "./storage.js";
import { ignoreSecondTap } from "./taps.js";

/** Longer than a sale's deadline. After that, an answer on the screen is taken for an earlier customer's. */
const PRESENT_MILLIS = 180_000;

/** An ordinary sale is answered sooner, and shows no button meanwhile. */
const SLOW_MILLIS = 2000;

/**
 * Shows the steps of a request, which it gets by `update(step)`.
 *
 * @param resumed whether the request is from before a reload, or was out of sight
 */
export function answerView(request, resumed, counter) {
  const parts = copy("till-answer");
  const { card } = request.sale ?? request.cancel ?? {};
  const view = { root: parts.root, request };
  let step;
  const isOld = () => isOlder(request.sentAt, PRESENT_MILLIS);
  view.update = (next = step) => {
    step = next;
    view.holds = !hasEnded(step) && !["cancelling", "absent"].includes(step.state);
    showStep(parts, request, step, resumed || isOld());
  };
  view.age = () => isOld() && parts.earlier.hidden && view.update();
  view.enter = () => parts.title.focus({ preventScroll: true });
  view.leave = () => hasEnded(step) && forget(request);
  // A scanner on a stand reads a card for as long as it lies there, which must not hide the answer to its sale.
  const isStillThere = (cards) => !isOld() && cards.includes(plainCode(card ?? ""));
  const mustBeRead = () => Boolean(request.cancel) && ["refused", "failed"].includes(step.state);
  view.ignores = (cards) => view.holds || mustBeRead() || isStillThere(cards);
  parts.next.addEventListener("click", () => {
    if (!request.cancel) {
      forget(request);
    }
    counter.next();
  });
  parts.cancel.addEventListener("click", () => counter.send(cancelRequest(request.asset, request.sale, request.soldAt)));
  parts.again.addEventListener("click", () => counter.send(request, true));
  parts.change.addEventListener("click", () => counter.lookUp([card]));
  view.update({ state: "sending" });
  setTimeout(() => step.state === "sending" && view.update({ ...step, isSlow: true }), SLOW_MILLIS);
  return view;
}

function showStep(parts, request, step, isEarlier) {
  const { state } = step;
  const [title, help] = wordsOf(request, step);
  if (parts.root.dataset.state !== state) {
    parts.root.dataset.state = state;
    ignoreSecondTap(parts.buttons);
  }
  setText(parts.title, isEarlier ? say("tillEarlier", say(title)) : say(title));
  setOptional(parts.earlier, isEarlier && say("tillEarlierHelp", timeText(request.sentAt)));
  setOptional(parts.help, help && say(help));
  parts.root.classList.toggle("earlier", isEarlier);
  parts.root.classList.toggle("refund", Boolean(request.refund || step.sale?.undone));
  showButtons(parts, request, step, isEarlier);
  showAmount(parts, request, step);
  showCause(parts, step);
  showOrder(parts, request, step);
  if (state === "final" && !request.wasUndone) {
    showDetails(parts, request, step);
  }
}

function showButtons(parts, { sale }, { state, isSlow, failure }, isEarlier) {
  parts.cancel.hidden = !sale || !(isSlow || ["unknown", "missing", "pending"].includes(state));
  parts.next.hidden = state === "sending" || state === "unknown" || (state === "missing" && Boolean(sale));
  parts.again.hidden = state !== "missing";
  parts.change.hidden = !sale || isEarlier || isRecorded(failure) || !["refused", "failed"].includes(state);
  setText(parts.next, say({ pending: "tillSetAside", missing: "tillDiscard" }[state] ?? "tillNext"));
}

/** The ledger has this sale although the wallet refuses it. A new order would charge the customer again. */
function isRecorded(failure) {
  return failure?.code === "order-paid";
}

/** The keys of the title and of the advice. */
function wordsOf(request, { state, sale, failure }) {
  if (isRecorded(failure)) {
    return ["tillRecorded"];
  }
  switch (state) {
    case "sending":
      return ["tillSending"];
    case "pending":
      return ["tillPending", request.sale ? "tillSaleOpenHelp" : "tillPendingHelp"];
    case "unknown":
      return ["tillUnknown", request.sale ? "tillSaleOpenHelp" : "tillUnknownHelp"];
    case "cancelling":
      return ["tillCancelling", failure?.code === "sale-pending" ? "tillStoppingHelp" : "tillCancellingHelp"];
    case "absent":
    case "cancelled":
      return ["tillCancelled", "tillCancelledHelp"];
    case "final":
      return request.wasUndone ? ["tillUndoneBefore", "tillUndoneBeforeHelp"] : [request.refund ? "tillUndone" : finalTitle(sale)];
    default:
      if (request.cancel && failure?.code === "unknown-order") {
        return [failureTitle(request), "tillMaybeLostHelp"];
      }
      return [failureTitle(request), request.cancel ? "tillNotCancelledHelp" : state === "missing" && "tillMissingHelp"];
  }
}

function failureTitle({ sale }) {
  if (!sale) {
    return "tillNotUndone";
  }
  return sale.quantity ? "tillNotPaid" : "tillNotGiven";
}

/** After a reload, the sale may have been undone elsewhere. */
function finalTitle(sale) {
  if (sale.undone) {
    return "tillUndone";
  }
  return exact(sale.spent.quantity) > 0n ? "tillPaid" : "tillGiven";
}

function showAmount(parts, { cancel, sale = cancel, refund, asset }, step) {
  const quantity = sale ? (sale.quantity ?? sale.earnQuantity) : (step.refund?.refunded.quantity ?? refund.quantity);
  parts.sum.hidden = exact(quantity ?? 0) === 0n;
  show(parts.sum, exact(quantity ?? 0), asset.symbol, sale && !sale.quantity ? "+" : "");
}

function showCause(parts, { state, failure, sale, refund }) {
  parts.cause.hidden = true;
  if (state === "failed") {
    const { reasonCode, reason } = refund ?? sale;
    explainReason(parts.cause, reasonCode ?? "failed", reason);
  } else if (!hasEnded({ state }) && (failure?.code ?? sale?.reasonCode) === "standstill") {
    setOptional(parts.cause, say("tillStandstill"));
  } else if (failure?.code && state !== "cancelling" && (hasEnded({ state }) || !advisesRetry(failure))) {
    explain(parts.cause, failure);
  }
}

/** The wallet tells a program to try again. The till does that by itself, and the cashier must not. */
function advisesRetry({ status, code }) {
  return (status >= 500 || status === 429) && code !== "no-node";
}

function showOrder(parts, request, { state, sale, refund }) {
  const { card } = request.sale ?? request.cancel ?? {};
  const facts = [
    state === "final" && timeOfDay((refund ?? sale).atMillis),
    card && say("tillCardEnds", plainCode(card).slice(-4)),
    say("tillOrder", request.order),
  ];
  setText(parts.order, facts.filter(Boolean).join(" · "));
}

function showDetails(parts, request, { sale, refund }) {
  const line = (key, amount) => amount > 0n && say(key, sentence(amount, request.asset.symbol));
  const figure = (name) => exact((refund ?? sale)[name].quantity);
  if (refund) {
    const warnings = [
      line("tillOwed", figure("owed")),
      line("tillKept", figure("kept") - figure("owed")),
      line("tillSettled", figure("settled")),
      line("tillExpired", figure("expired")),
      refund.recipient && say("tillOtherAccount"),
    ];
    setOptional(parts.help, line("tillTookBack", figure("takenBack")));
    setOptional(parts.warning, warnings.filter(Boolean).join(" "));
    return;
  }
  const later = sale.earnReasonCode ? "tillEarnLater" : "tillEarnPending";
  const earning = { final: "tillEarned", failed: "tillEarnFailed" }[sale.earnState] ?? later;
  const earned = request.sale.quantity && line(earning, figure("earned"));
  setOptional(sale.earnState === "failed" ? parts.warning : parts.help, earned);
  if (request.owed && sale.earnState === "final") {
    setOptional(parts.warning, line("tillPaysDebt", exact(request.owed)));
  }
  // The balance is a courtesy. The answer stands without it.
  showBalance(parts, request).catch(() => {});
}

async function showBalance(parts, { sale, asset }) {
  const { balances } = await post("/cards/balance", { card: sale.card });
  const balance = balances.find((each) => each.asset === asset.asset);
  const now = say("tillBalanceNow", sentence(exact(balance?.quantity ?? 0), asset.symbol));
  setOptional(parts.balance, [now, debtText(balance)].filter(Boolean).join(" · "));
}
