// A payout's report: how many of its lines are in which state, and each line.
import { explainReason, get } from "./api.js";
import { copy, fillList, once, say, setOptional, setText, setTime } from "./dom.js";
import { linkTransfer } from "./explorer.js";
import { exact, show } from "./money.js";
import { labelOf, learnNames, showParty } from "./names.js";
import { symbol } from "./network.js";
import { showState, stateColour, stateName } from "./states.js";

const PAGE = 100;
const MOST_AT_ONCE = 1000;

export async function payoutReportView(walletId, id) {
  const path = `/wallets/${encodeURIComponent(walletId)}`;
  const parts = copy("view-payout-report");
  const wallet = await get(path);
  let shown = PAGE;
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  parts.all.href = `#${path}/payouts`;
  const refresh = () => showReport(parts, `${path}/payouts/${encodeURIComponent(id)}`, shown);
  parts.more.addEventListener("click", () => {
    shown += PAGE;
    once(parts.more, refresh);
  });
  await refresh();
  return { root: parts.root, refresh };
}

/** Reloads all shown lines, because any of them may have changed. */
async function showReport(parts, path, most) {
  const lines = [];
  let page;
  do {
    page = await get(`${path}?from=${page?.next ?? 0}&limit=${Math.min(most - lines.length, MOST_AT_ONCE)}`);
    lines.push(...page.transfers.flatMap(linesOf));
  } while (page.next !== undefined && lines.length < most);
  await learnNames(lines.slice(0, most).map((line) => line.recipient));
  setText(parts.totalLabel, say(page.payout.asset ? "total" : "payoutTotal"));
  show(parts.total, ...totalOf(page.payout));
  setTime(parts.time, page.payout.createdAtMillis, false);
  setOptional(parts.former, page.payout.formerChain ? say("formerChainHelp") : "");
  showStates(parts.states, page.payout.states);
  parts.more.hidden = page.next === undefined && lines.length <= most;
  fillList(parts.lines, [...lines.slice(0, most).entries()], ([at]) => at, () => copy("item-report-line"), fillLine);
}

/** A transfer of coins is one line, and a transfer of an asset holds up to 100. */
function linesOf(transfer) {
  if (transfer.kind !== "assets") {
    return [{ transfer, recipient: transfer.recipient, amount: transfer.amount, symbol: symbol(), memo: transfer.memo }];
  }
  const moving = transfer.operations.filter(({ quantity }) => quantity !== undefined);
  return moving.map((operation) => ({ ...operation, transfer, amount: exact(operation.quantity) }));
}

/** The total of a payout and its symbol. That of coins includes the fees. */
export function totalOf(payout) {
  return payout.asset ? [exact(payout.quantity), payout.symbol] : [BigInt(payout.total), symbol()];
}

function fillLine(item, [at, line]) {
  const { transfer } = line;
  setText(item.number, `${at + 1}.`);
  item.link.href = `#/transfers/${encodeURIComponent(transfer.id)}`;
  showParty(item.to, line.recipient);
  linkTransfer(item.explorer, transfer);
  show(item.amount, line.amount, line.symbol);
  showState(item.state, transfer);
  setOptional(item.memo, line.memo);
  item.reason.hidden = !transfer.reasonCode;
  if (transfer.reasonCode) {
    explainReason(item.reason, transfer.reasonCode, transfer.reason);
  }
}

/** A chip for each state with how many lines are in it. */
export function showStates(list, states) {
  fillList(list, Object.entries(states), ([state]) => state, () => copy("item-count"), (item, [state, count]) => {
    setText(item.chip, `${stateName(state)} ${count.toLocaleString("en")}`);
    item.chip.className = `chip ${stateColour(state)}`;
  });
}
