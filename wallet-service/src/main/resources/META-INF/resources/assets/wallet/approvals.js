// Payments that need a second person's approval.
import { identityOf, nameOfActor } from "./actor.js";
import { explain, get, post, query } from "./api.js";
import { asRequested, fillOperations, showSummary, sizesOf, summaryOf } from "./asset/operations.js";
import { announce, ask, copy, fillList, once, say, setOptional, setText, setTime } from "./dom.js";
import { fillAddress } from "./facts.js";
import { clicks } from "./forms.js";
import { holdTitleOf } from "./hold/operations.js";
import { fillJointAccounts, loadJointAccounts } from "./joint/accounts.js";
import { fillProposals, loadOpenAndEnded } from "./joint/proposals.js";
import { requested, sentence, show, showAll } from "./money.js";
import { learnNames, nameOf, reloadContacts, showParty, titlesOf, whileDeciding } from "./names.js";
import { everything, status, symbol } from "./network.js";
import { showState } from "./states.js";

/** The question before each decision on a payment and on a hold, and the message after it. */
const DECISIONS = {
  approve: ["approveAsk", "approveRequestAsk", "approved"],
  refuse: ["refuseAsk", "refuseRequestAsk", "refused"],
  withdraw: ["withdrawAsk", "withdrawAsk", "withdrawn"],
};

const ENDED_PER_PAGE = 20;

/** The page of a joint account has its older ones. */
const ENDED_PROPOSALS = 5;

/** The requests that can still be paid: those that wait, and those that were approved but could not be sent. */
export async function loadWaiting() {
  const waiting = [];
  let page = {};
  do {
    page = await get(`/approvals${query({ asset: everything(), before: page.next })}`);
    waiting.push(...page.approvals);
  } while (page.next);
  return waiting;
}

/** At least the newest `count` requests that were refused or withdrawn, or that have expired. */
export async function loadEnded(count, sinceMillis = 0) {
  const load = async (state) => {
    const ended = [];
    let page = {};
    do {
      page = await get(`/approvals${query({ state, asset: everything(), before: page.next })}`);
      ended.push(...page.approvals.map((approval) => ({ ...approval, state })));
    } while (page.next && ended.length < count && !(ended.at(-1)?.createdAtMillis < sinceMillis));
    return ended;
  };
  return (await Promise.all(["refused", "expired"].map(load))).flat().sort((a, b) => b.createdAtMillis - a.createdAtMillis);
}

/** The requests that have become payments, the latest decision first. The history has the older ones. */
async function loadApproved() {
  const { approvals } = await get(`/approvals${query({ state: "approved", asset: everything() })}`);
  const sent = approvals.filter(({ transferId }) => transferId);
  return sent.sort((a, b) => b.decidedAtMillis - a.decidedAtMillis).slice(0, ENDED_PER_PAGE);
}

/** Shows requests as the rows of a list. */
export function fillRequests(list, approvals) {
  fillList(list, approvals, (approval) => approval.id, () => copy("item-transfer"), (item, approval) => {
    if (approval.operations) {
      showSummary(item, asRequested(approval.operations));
    } else {
      showParty(item.to, approval.transfer.recipient, "toWhom");
      show(item.amount, requested(approval.transfer), symbol());
    }
    if (approval.state === "refused") {
      const isWithdrawn = identityOf(approval.decidedBy) === identityOf(approval.requestedBy);
      setText(item.state, say(isWithdrawn ? "stateWithdrawnBy" : "stateRefusedBy", nameOfActor(approval.decidedBy)));
      item.state.className = "chip bad";
    } else if (approval.transferId) {
      setText(item.state, say("stateApprovedBy", nameOfActor(approval.decidedBy)));
      item.state.className = "chip good";
    } else {
      showState(item.state, { state: approval.state });
    }
    if (approval.transferId) {
      item.link.href = `#/transfers/${encodeURIComponent(approval.transferId)}`;
    } else if (["awaiting-approval", "approved"].includes(approval.state)) {
      item.link.href = "#/approvals";
    }
    setTime(item.time, approval.decidedAtMillis ?? approval.createdAtMillis);
    setOptional(item.memo, [approval.transfer.memo, approval.restored && say("requestRestored")].filter(Boolean).join(" · "));
  });
}

export async function approvalsView() {
  const parts = copy("view-approvals");
  const titleOf = titlesOf();
  let shown = ENDED_PER_PAGE;
  const refresh = async () => {
    const [approvals, proposals] = await Promise.all([loadWaiting(), showProposals(parts, titleOf, refresh)]);
    const loaded = await loadEnded(shown + 1);
    const ended = loaded.slice(0, shown);
    parts.older.hidden = loaded.length <= shown;
    const approved = await loadApproved();
    if (approvals.length > 0) {
      await reloadContacts();
    }
    await learnNames([approvals, ended, approved]);
    for (const approval of approvals) {
      approval.wallet = await titleOf(approval.walletId);
    }
    parts.empty.hidden = approvals.length + proposals > 0;
    const make = (approval) => makeItem(approval, parts, refresh);
    fillList(parts.list, approvals, (approval) => approval.id, make, (item, approval) => whileDeciding(() => fillItem(item, approval)));
    parts.endedSection.hidden = ended.length === 0;
    fillRequests(parts.ended, ended);
    parts.approvedSection.hidden = approved.length === 0;
    fillRequests(parts.approved, approved);
  };
  clicks(parts.older, parts.error, () => {
    shown += ENDED_PER_PAGE;
    return refresh();
  });
  await refresh();
  return { root: parts.root, refresh, poll: refresh };
}

/** Shows the joint accounts and their proposals, and returns how many are open. */
async function showProposals(parts, titleOf, refresh) {
  const accounts = await loadJointAccounts();
  const { open, ended } = accounts.length > 0 ? await loadOpenAndEnded({}, ENDED_PROPOSALS) : { open: [], ended: [] };
  await fillProposals(parts.proposals, open, titleOf, refresh);
  await fillProposals(parts.endedProposals, ended, titleOf, refresh);
  fillJointAccounts(parts.jointAccounts, accounts);
  parts.jointSection.hidden = accounts.length === 0;
  parts.endedProposalsSection.hidden = ended.length === 0;
  return open.length;
}

function makeItem(approval, parts, refresh) {
  const item = copy("item-approval");
  for (const decision of Object.keys(DECISIONS)) {
    item[decision].addEventListener("click", () => decideOn(decision, item, approval, parts, refresh));
  }
  return item;
}

function fillItem(item, approval) {
  const { transfer, wallet } = approval;
  item.toRow.hidden = Boolean(approval.operations);
  if (approval.operations) {
    showAll(item.amount, sizesOf(approval.operations));
    fillOperations(item.operations, asRequested(approval.operations), { memo: transfer.memo, deciding: true });
  } else {
    show(item.amount, requested(transfer), symbol());
    fillAddress(item.to, transfer.recipient);
  }
  setText(item.wallet, wallet);
  setText(item.fee, feeOf(transfer));
  item.memoRow.hidden = !transfer.memo;
  setText(item.memo, transfer.memo ?? "");
  const own = identityOf(approval.requestedBy) === identityOf(status().caller);
  setText(item.by, own ? say("you") : nameOfActor(approval.requestedBy));
  item.by.title = approval.requestedBy;
  setTime(item.time, approval.createdAtMillis);
  item.stuck.hidden = approval.state !== "approved";
  item.approve.hidden = own;
  item.refuse.hidden = own;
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

function detailOf({ transfer, operations }, doubtful) {
  if (operations) {
    return doubtful ? say("restoredOperationsHelp", summaryOf(operations)) : summaryOf(operations);
  }
  const { recipient } = transfer;
  const party = nameOf(recipient) ? `${nameOf(recipient)} (${recipient})` : recipient;
  return say(doubtful ? "restoredDecisionHelp" : "decisionHelp", sentence(requested(transfer), symbol()), party);
}

async function decideOn(decision, item, approval, parts, refresh) {
  await once(item[decision], async () => {
    const doubtful = decision === "approve" && approval.restored;
    const [question, ofRequest, done] = DECISIONS[decision];
    // Without an answer, the decision itself will report that.
    await reloadContacts().catch(() => {});
    const detail = whileDeciding(() => detailOf(approval, doubtful));
    if (!(await ask(say(holdTitleOf(approval) ? ofRequest : question), detail, say(decision)))) {
      return;
    }
    parts.error.replaceChildren();
    try {
      const kind = decision === "approve" && approval.operations && (holdTitleOf(approval) ? "holds" : "assets");
      await post(`/approvals/${encodeURIComponent(approval.id)}/${decision}${query({ unpaid: doubtful || "", kind: kind || "" })}`);
      announce(say(done));
    } catch (failure) {
      await explainDecision(parts.error, approval, failure);
    }
    await refresh();
  });
}

/** After a lost answer, or another person's decision, only the request itself tells what has become of it. */
async function explainDecision(error, approval, failure) {
  const mayBeDecided = failure.unsure || failure.code === "decided";
  const now = mayBeDecided && (await get(`/approvals/${encodeURIComponent(approval.id)}`).catch(() => null));
  if (now?.transferId || now?.state === "refused") {
    setText(error, say(now.transferId ? "decidedApproved" : "decidedRefused", nameOfActor(now.decidedBy), detailOf(approval, false)));
  } else {
    explain(error, failure);
  }
}
