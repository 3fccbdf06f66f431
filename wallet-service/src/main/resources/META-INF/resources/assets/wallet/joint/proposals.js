// Proposals as cards: what each does, who has signed it, and what this member can do.
import { explain, freshName, get, post, query, saveAnswer } from "../api.js";
import { announce, copy, decide, fillList, say, setOptional, setShort, setText, timeText } from "../dom.js";
import { linkToExplorer } from "../explorer.js";
import { fillFacts, textFact } from "../facts.js";
import { clicks } from "../forms.js";
import { learnNames, reloadContacts } from "../names.js";
import { codeFact, fillTerms, isShown } from "./terms.js";

/**
 * @import { Proposal, Schemas, Terms } from "./terms.js"
 *
 * @typedef {Schemas["JointSignerView"]} Signer
 * @typedef {Record<"root" | "state" | "terms" | "warnings" | "refusal" | "outcome" | "declined" | "error", HTMLElement>
 *   & Record<"needs" | "signers" | "nextNeeds" | "nextSigners" | "device" | "technical" | "saveDigest", HTMLElement>
 *   & Record<"sign" | "decline" | "discard" | "repeat", HTMLElement>
 *   & Record<"account" | "explorer", HTMLAnchorElement>
 *   & Record<"toSign" | "toDecline", HTMLOptionElement>
 *   & {decision: HTMLSelectElement, file: HTMLInputElement, proposal: Proposal}} Card
 */

/** The keys of each decision's question, help and button, and of the message after it. */
const DECISIONS = {
  sign: ["proposalSignAsk", "proposalSignHelp", "proposalSignNow", "proposalSigned"],
  decline: ["proposalDeclineAsk", "proposalDeclineHelp", "proposalDeclineNow", "proposalDeclined"],
  discard: ["proposalDiscardAsk", "proposalDiscardHelp", "proposalDiscard", "proposalDiscarded"],
  repeat: ["proposalRepeatAsk", "proposalRepeatHelp", "proposalProposeNow", "proposalMade"],
};

const ACTIONS = /** @type {(keyof typeof DECISIONS)[]} */ (Object.keys(DECISIONS));

/**
 * The keys of each ended state's name and explanation, and its colour.
 *
 * @type {Record<string, [string, string, string] | undefined>}
 */
const ENDS = {
  "carried-out": ["proposalCarriedOut", "proposalCarriedOutHelp", "good"],
  cancelled: ["proposalCancelled", "proposalCancelledHelp", "bad"],
  lost: ["proposalLost", "proposalLostHelp", "bad"],
  "signers-changed": ["proposalOutdated", "proposalOutdatedHelp", "bad"],
  unknown: ["proposalUnknown", "proposalUnknownHelp", "warn"],
  discarded: ["proposalDiscarded", "proposalDiscardHelp", "bad"],
};

/** @type {Record<string, string | undefined>} */
const WARNINGS = {
  unreadable: "warnUnreadable",
  "nonce-used": "warnNonceUsed",
  "other-signers": "warnOtherSigners",
  late: "warnLate",
  rival: "warnRival",
  "behind-change": "warnBehindChange",
  waits: "warnWaits",
  "lacks-coins": "warnLacksCoins",
  "lacks-assets": "warnLacksAssets",
  repeats: "warnRepeats",
  "high-fee": "warnHighFee",
};

/** A signature with its wrapping is far smaller. */
const MAX_FILE_BYTES = 6000;

/**
 * The newest proposals in a state, and whether there are more.
 *
 * @param {{state: "open" | "ended", wallet?: string, address?: string}} filter
 * @param {number} count
 */
export async function loadProposals(filter, count = Infinity) {
  /** @type {Proposal[]} */
  const proposals = [];
  /** @type {string | undefined} */
  let before;
  do {
    const limit = Math.min(100, count + 1 - proposals.length);
    /** @type {Schemas["JointProposalPage"]} */
    const page = await get(`/proposals${query({ ...filter, before, limit })}`);
    proposals.push(...page.proposals);
    before = page.next;
  } while (before && proposals.length <= count);
  return { proposals: proposals.slice(0, count), hasMore: proposals.length > count };
}

/**
 * All open proposals, and the newest ended ones. A proposal that ends between the two requests counts as ended.
 *
 * @param {{wallet?: string, address?: string}} filter
 * @param {number} endedCount
 */
export async function loadOpenAndEnded(filter, endedCount) {
  const open = await loadProposals({ ...filter, state: "open" });
  const ended = await loadProposals({ ...filter, state: "ended" }, endedCount);
  const over = new Set(ended.proposals.map(pathOf));
  return {
    open: open.proposals.filter((proposal) => !over.has(pathOf(proposal))),
    ended: ended.proposals,
    hasMore: ended.hasMore,
  };
}

/**
 * Shows proposals as the cards of a list. Open ones stand in the order in which they can be carried out.
 *
 * @param {HTMLElement} list
 * @param {Proposal[]} proposals
 * @param {(walletId: string) => Promise<string>} titleOf
 * @param {() => Promise<void>} refresh
 */
export async function fillProposals(list, proposals, titleOf, refresh) {
  if (proposals.some(({ state }) => state === "open")) {
    await reloadContacts();
  }
  await learnNames(proposals);
  const wallets = new Map();
  for (const { walletId } of proposals) {
    wallets.set(walletId, await titleOf(walletId));
  }
  const ordered = proposals.every(({ state }) => state === "open")
    ? [...proposals].sort((a, b) => a.nonce - b.nonce)
    : proposals;
  fillList(
    list,
    ordered,
    pathOf,
    () => makeCard(refresh),
    (/** @type {Card} */ card, /** @type {Proposal} */ proposal) => {
      card.proposal = proposal;
      setText(card.account, `${proposal.accountName} · ${wallets.get(proposal.walletId)}`);
      fillCard(card, proposal);
    },
  );
}

/** @param {Proposal} proposal */
function pathOf({ walletId, digest }) {
  return `/wallets/${encodeURIComponent(walletId)}/proposals/${digest}`;
}

/** @param {() => Promise<void>} refresh */
function makeCard(refresh) {
  /** @type {Card} */
  const card = copy("item-proposal");
  for (const action of ACTIONS) {
    clicks(card[action], card.error, () => decideOn(action, card.proposal).finally(refresh));
  }
  const declines = () => card.decision.value === "attach-decline";
  clicks(card.saveDigest, card.error, () => {
    const { digest, declineDigest } = card.proposal;
    const name = `digest-${(declines() ? declineDigest : digest).slice(0, 8)}.bin`;
    return saveAnswer(`${pathOf(card.proposal)}/digest.bin${query({ declines: declines() })}`, name);
  });
  card.file.addEventListener("change", async () => {
    const file = card.file.files?.[0];
    card.error.replaceChildren();
    try {
      if (file) {
        await post(`${pathOf(card.proposal)}/signatures`, { file: await base64Of(file), declines: declines() });
        announce(say(declines() ? "proposalDeclined" : "proposalSigned"));
        await refresh();
      }
    } catch (failure) {
      explain(card.error, failure);
    }
    card.file.value = "";
  });
  return card;
}

/** @param {File} file */
async function base64Of(file) {
  if (file.size === 0 || file.size > MAX_FILE_BYTES) {
    throw new Error(say("proposalNoSignature"));
  }
  return btoa(String.fromCharCode(...new Uint8Array(await file.arrayBuffer())));
}

/**
 * The path names the proposal by the digest of what the dialog has shown.
 *
 * @param {keyof typeof DECISIONS} action
 * @param {Proposal} shown
 */
async function decideOn(action, shown) {
  const [title, help, yes, done] = DECISIONS[action];
  // A rival or a repetition may have arrived since the card was drawn.
  /** @type {Proposal} */
  const proposal = await get(pathOf(shown));
  if (await confirmTerms(proposal, { title: say(title), help: say(help), yes: say(yes) }, proposal.warnings)) {
    await post(
      `${pathOf(proposal)}/${action}`,
      undefined,
      action === "repeat" ? { "Idempotency-Key": freshName() } : {},
    );
    announce(say(done));
  }
}

/**
 * Shows all that a signature agrees to, and asks.
 *
 * @param {Terms} terms
 * @param {{title: string, help: string, yes: string}} words
 * @param {string[]} warnings
 */
export async function confirmTerms(terms, words, warnings = []) {
  await reloadContacts();
  const parts = copy("dialog-proposal");
  setText(parts.title, words.title);
  setText(parts.help, words.help);
  setText(parts.yes, words.yes);
  fillTerms(parts.terms, terms);
  fillWarnings(parts.warnings, warnings);
  return decide(parts);
}

/**
 * @param {Card} card
 * @param {Proposal} proposal
 */
function fillCard(card, proposal) {
  const { policy, nextPolicy } = proposal;
  const signs = ["sign", "attach", "repeat"];
  const actions = proposal.actions.filter((action) => isShown(proposal) || !signs.includes(action));
  card.account.href = `#/wallets/${encodeURIComponent(proposal.walletId)}/joint/${proposal.address}`;
  fillTerms(card.terms, proposal);
  fillWarnings(card.warnings, proposal.warnings);
  fillState(card, proposal);
  setText(card.needs, say("proposalSignatures", policy.signers.filter(({ signed }) => signed).length, policy.required));
  card.needs.hidden = proposal.digest === proposal.declineDigest;
  fillSigners(card.signers, policy.signers, proposal);
  const nextSigned = nextPolicy?.signers.filter(({ signed }) => signed).length;
  setOptional(card.nextNeeds, nextPolicy && say("proposalNextSignatures", nextSigned, nextPolicy.required));
  fillSigners(card.nextSigners, nextPolicy?.signers ?? [], proposal);
  for (const action of ACTIONS) {
    card[action].hidden = !actions.includes(action);
  }
  card.toSign.disabled = !actions.includes("attach");
  card.toDecline.disabled = !actions.includes("attach-decline");
  card.device.hidden = card.toSign.disabled && card.toDecline.disabled;
  if (card.decision.selectedOptions[0]?.disabled) {
    card.decision.value = card.toSign.disabled ? "attach-decline" : "attach";
  }
  const { transactionId } = proposal;
  const facts = [
    textFact(say("nonce"), String(proposal.nonce)),
    codeFact(say("proposalDigest"), proposal.digest),
    textFact(say("time"), timeText(proposal.seenAtMillis)),
    transactionId &&
      codeFact(say(proposal.state === "carried-out" ? "transactionId" : "proposalEndedBy"), transactionId),
  ];
  fillFacts(card.technical, facts.filter(Boolean));
  linkToExplorer(card.explorer, transactionId && `/tx/${transactionId}`);
}

/**
 * @param {Card} card
 * @param {Proposal} proposal
 */
function fillState(card, proposal) {
  const { state, policy, nextPolicy, refusalCode, missingDeclines } = proposal;
  const isOpen = state === "open";
  const isLocal = proposal.actions.includes("discard");
  const isComplete = policy.missing + (nextPolicy?.missing ?? 0) === 0;
  const waiting = missingDeclines === 0 ? "proposalCancelling" : isComplete ? "proposalComplete" : "proposalOpen";
  const [name, help, colour] = isOpen
    ? [waiting, isLocal ? "proposalLocal" : "", "warn"]
    : (ENDS[state] ?? ["", "", "warn"]);
  setText(card.state, name ? say(name) : state);
  card.state.className = `chip ${colour}`;
  setOptional(card.outcome, help && say(help));
  setOptional(card.refusal, refusalCode && say("proposalRefused", refusalCode, proposal.refusal));
  const decliners = policy.signers.filter(({ declined }) => declined).map(nameOf);
  const hasChance = isOpen && decliners.length > 0 && missingDeclines > 0;
  setOptional(card.declined, hasChance && say("proposalDeclinedBy", missingDeclines, decliners.join(", ")));
}

/**
 * @param {HTMLElement} element
 * @param {string[]} codes
 */
function fillWarnings(element, codes) {
  const make = () => ({ root: Object.assign(document.createElement("p"), { className: "notice warn" }) });
  fillList(element, codes, String, make, (/** @type {{root: HTMLElement}} */ { root }, /** @type {string} */ code) => {
    const key = WARNINGS[code];
    setText(root, key ? say(key) : code);
  });
}

/**
 * Lists the keys of a policy, and what each has done about a proposal.
 *
 * @param {HTMLElement} list
 * @param {Signer[]} signers
 * @param {Proposal} [proposal]
 */
export function fillSigners(list, signers, proposal) {
  const fill = (/** @type {Record<string, HTMLElement>} */ item, /** @type {Signer} */ signer) => {
    setText(item.name, signer.own ? say("signerOwn", nameOf(signer)) : nameOf(signer));
    (proposal ? setShort : setText)(item.key, signer.key);
    const isMissing = proposal?.state === "open" && !signer.signed && !signer.declined;
    const marks = [
      signer.signed && [say(signer.recorded ? "signerRecorded" : "signerSigned"), "good"],
      signer.declined && [say("signerDeclined"), "bad"],
      isMissing && [say("signerMissing"), ""],
    ].filter((mark) => Array.isArray(mark));
    item.marks.replaceChildren(
      ...marks.map(([textContent, colour]) =>
        Object.assign(document.createElement("span"), { textContent, className: `chip ${colour}` }),
      ),
    );
  };
  fillList(
    list,
    signers,
    (/** @type {Signer} */ { key }) => key,
    () => copy("item-signer"),
    fill,
  );
}

/**
 * A key without a name has the start of its digits.
 *
 * @param {Pick<Signer, "key" | "name">} signer
 */
export function nameOf({ key, name }) {
  return name ?? `key-${key.slice(0, 8)}`;
}
