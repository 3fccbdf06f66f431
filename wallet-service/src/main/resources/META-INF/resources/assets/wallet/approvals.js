// Payments that need a second person's approval.
import { explain, get, post } from "./api.js";
import { announce, ask, copy, fillList, once, say, setText, setTime } from "./dom.js";
import { fillAddress } from "./facts.js";
import { requested, sentence, show } from "./money.js";
import { nameOf } from "./names.js";
import { status, symbol } from "./network.js";

/** The question before each decision, and the message after it. */
const DECISIONS = {
  approve: ["approveAsk", "approved"],
  refuse: ["refuseAsk", "refused"],
  withdraw: ["withdrawAsk", "withdrawn"],
};

export async function approvalsView() {
  const parts = copy("view-approvals");
  const labels = new Map();
  const refresh = async () => {
    const { approvals } = await get("/approvals");
    for (const { walletId } of approvals) {
      if (!labels.has(walletId)) {
        labels.set(walletId, (await get(`/wallets/${encodeURIComponent(walletId)}`)).label);
      }
    }
    parts.empty.hidden = approvals.length > 0;
    const make = (approval) => makeItem(approval, parts, refresh);
    fillList(parts.list, approvals, (approval) => approval.id, make, (item, approval) =>
      fillItem(item, approval, labels.get(approval.walletId)),
    );
  };
  await refresh();
  return { root: parts.root, refresh, poll: refresh };
}

function makeItem(approval, parts, refresh) {
  const item = copy("item-approval");
  for (const decision of Object.keys(DECISIONS)) {
    item[decision].addEventListener("click", () => decideOn(decision, item, approval, parts, refresh));
  }
  return item;
}

function fillItem(item, approval, wallet) {
  const { transfer } = approval;
  show(item.amount, requested(transfer), symbol());
  fillAddress(item.to, transfer.recipient);
  setText(item.wallet, wallet);
  setText(item.fee, feeOf(transfer));
  item.memoRow.hidden = !transfer.memo;
  setText(item.memo, transfer.memo ?? "");
  const own = approval.requestedBy === status().caller;
  setText(item.by, own ? say("you") : approval.requestedBy);
  setTime(item.time, approval.createdAtMillis);
  const approved = approval.state === "approved";
  item.stuck.hidden = !approved;
  item.approve.hidden = own;
  item.refuse.hidden = approved || own;
  item.withdraw.hidden = !own;
  item.own.hidden = !own;
  item.restored.hidden = !approval.restored;
}

function feeOf(transfer) {
  if (transfer.fee !== undefined && transfer.fee !== null) {
    return sentence(transfer.fee, symbol());
  }
  const names = { next: "urgencyNext", relaxed: "urgencyRelaxed" };
  return say(names[transfer.urgency] ?? "urgencySoon");
}

async function decideOn(decision, item, approval, parts, refresh) {
  await once(item[decision], async () => {
    const doubtful = decision === "approve" && approval.restored;
    const help = doubtful ? "restoredDecisionHelp" : "decisionHelp";
    const { recipient } = approval.transfer;
    const [question, done] = DECISIONS[decision];
    const party = nameOf(recipient) ? `${nameOf(recipient)} (${recipient})` : recipient;
    const detail = say(help, sentence(requested(approval.transfer), symbol()), party);
    if (!(await ask(say(question), detail, say(decision)))) {
      return;
    }
    parts.error.replaceChildren();
    try {
      await post(`/approvals/${encodeURIComponent(approval.id)}/${decision}${doubtful ? "?unpaid=true" : ""}`);
      announce(say(done));
    } catch (failure) {
      explain(parts.error, failure);
    }
    await refresh();
  });
}
