// The one large answer to a sale or a refund. It is green only for what the wallet has called final.
import { explain, explainReason, post } from "../wallet/api.js";
import { copy, say, setOptional, setText } from "../wallet/dom.js";
import { exact, sentence, show } from "../wallet/money.js";
import { timeOfDay } from "../card/texts.js";
import { forget, stepsOf } from "./requests.js";
import { ignoreSecondTap } from "./taps.js";

/**
 * Follows a request to its end.
 *
 * @param inDoubt whether the request may have been sent before
 */
export function answerView(request, inDoubt, counter) {
  const parts = copy("till-answer");
  const view = { root: parts.root, holds: true, card: request.sale?.card };
  view.enter = () => parts.title.focus({ preventScroll: true });
  view.leave = () => view.holds || forget(request);
  const dismiss = () => {
    forget(request);
    counter.next();
  };
  parts.next.addEventListener("click", dismiss);
  parts.again.addEventListener("click", () => counter.send(request, true));
  parts.change.addEventListener("click", () => counter.lookUp(request.sale.card));
  setText(parts.order, say("tillOrder", request.order));
  showStep(parts, request, { state: "sending" });
  view.run = async () => {
    for await (const step of stepsOf(request, inDoubt, () => parts.root.isConnected)) {
      if (!parts.root.isConnected) {
        return;
      }
      if (step.state === "refused") {
        forget(request);
      }
      if (step.failure?.status === 401) {
        counter.signedOut(step.failure);
        return;
      }
      view.holds = !["final", "failed", "refused"].includes(step.state);
      showStep(parts, request, step);
      counter.changed();
    }
  };
  return view;
}

function showStep(parts, request, step) {
  const { state } = step;
  const [title, help] = wordsOf(request, step);
  if (parts.root.dataset.state !== state) {
    parts.root.dataset.state = state;
    ignoreSecondTap(parts.buttons);
  }
  setText(parts.title, say(title));
  setOptional(parts.help, help && say(help));
  parts.next.hidden = state === "sending" || state === "unknown";
  parts.again.hidden = state !== "missing";
  parts.change.hidden = !request.sale || !["refused", "failed"].includes(state);
  parts.root.classList.toggle("refund", Boolean(request.refund || step.sale?.undone));
  setText(parts.next, say({ pending: "tillSetAside", missing: "tillDiscard" }[state] ?? "tillNext"));
  showAmount(parts, request, step);
  showCause(parts, step);
  if (state === "final") {
    showDetails(parts, request, step);
  }
}

/** The keys of the title and of the advice. */
function wordsOf(request, { state, sale }) {
  switch (state) {
    case "sending":
      return ["tillSending"];
    case "pending":
      return ["tillPending", "tillPendingHelp"];
    case "unknown":
      return ["tillUnknown", "tillUnknownHelp"];
    case "final":
      return [request.refund ? "tillUndone" : finalTitle(sale)];
    default:
      return [failureTitle(request), state === "missing" && "tillMissingHelp"];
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

function showAmount(parts, { sale, refund, asset }, step) {
  const quantity = sale ? (sale.quantity ?? sale.earnQuantity) : (step.refund?.refunded.quantity ?? refund.quantity);
  parts.sum.hidden = exact(quantity ?? 0) === 0n;
  show(parts.sum, exact(quantity ?? 0), asset.symbol, sale && !sale.quantity ? "+" : "");
}

function showCause(parts, { state, failure, sale, refund }) {
  parts.cause.hidden = true;
  if (state === "failed") {
    const { reasonCode, reason } = refund ?? sale;
    explainReason(parts.cause, reasonCode ?? "failed", reason);
  } else if (failure?.code) {
    explain(parts.cause, failure);
  }
}

function showDetails(parts, request, { sale, refund }) {
  const line = (key, { quantity }) => exact(quantity) > 0n && say(key, sentence(exact(quantity), request.asset.symbol));
  const earning = { final: "tillEarned", failed: "tillEarnFailed" }[sale.earnState] ?? "tillEarnPending";
  const earned = request.sale?.quantity && line(earning, sale.earned);
  setOptional(parts.help, refund ? line("tillTookBack", refund.takenBack) : sale.earnState !== "failed" && earned);
  setOptional(parts.warning, refund ? line("tillKept", refund.kept) : sale.earnState === "failed" && earned);
  setText(parts.order, `${timeOfDay((refund ?? sale).atMillis)} · ${say("tillOrder", sale.order)}`);
  if (request.sale) {
    // The balance is a courtesy. The answer stands without it.
    showBalance(parts, request).catch(() => {});
  }
}

async function showBalance(parts, { sale, asset }) {
  const { balances } = await post("/cards/balance", { card: sale.card });
  const balance = balances.find((each) => each.asset === asset.asset);
  setOptional(parts.balance, say("tillBalanceNow", sentence(exact(balance?.quantity ?? 0), asset.symbol)));
}
