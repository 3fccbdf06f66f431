// What a proposal does, in words. They come from its decoded bytes and from the member's own names, and from nothing else.
import { copy, defused, say, setText, setWhole, timeText } from "../dom.js";
import { fillCode, fillFacts, textFact } from "../facts.js";
import { exact, sentence, unitsToExact } from "../money.js";
import { nameOf, whileDeciding } from "../names.js";

/**
 * @import { components } from "wallet-api"
 * @import { Fact } from "../facts.js"
 *
 * @typedef {components["schemas"]} Schemas
 * @typedef {Schemas["JointProposalView"]} Proposal
 * @typedef {Schemas["JointAccountView"]} Account
 * @typedef {Schemas["ProposedOperationView"]} Operation
 * @typedef {Schemas["ProposedAmountView"]} Amount
 * @typedef {Pick<Schemas["JointSignerView"], "key" | "name">} Signer
 * @typedef {{required: number, signers: Signer[]}} Policy
 * @typedef {Pick<Proposal, "kind" | "address" | "accountName" | "fee" | "operations" | "validUntil" | "validUntilMillis">
 *   & {policy: Policy, nextPolicy?: Policy}} Terms
 * @typedef {{title: string, facts: (Fact | false | undefined)[]}} Step
 */

/**
 * The key of the title of each kind of operation, and of the name of its `recipient`.
 *
 * @type {Record<string, [string, string] | undefined>}
 */
const KINDS = {
  transfer: ["stepPay", "to"],
  define: ["stepDefine", "to"],
  issue: ["stepIssue", "to"],
  redeem: ["stepRedeem", "shop"],
  admit: ["stepAdmit", "to"],
  freeze: ["stepFreeze", "to"],
  unfreeze: ["stepUnfreeze", "to"],
  reclaim: ["stepReclaim", "to"],
  "hand-over": ["stepHandOver", "newIssuer"],
  clear: ["stepClear", "to"],
  certify: ["stepCertify", "to"],
  refund: ["stepRefund", "to"],
  revoke: ["stepRevoke", "to"],
  appoint: ["stepAppoint", "guardian"],
  hold: ["stepHold", "to"],
  take: ["stepTake", "to"],
  release: ["stepRelease", "to"],
};

const NOBODY = /^[a-z]+1pq{52}/;
const LAST_TIME_MILLIS = 8.64e15;

/**
 * Whether this page has words for all of it. Nothing else may be signed.
 *
 * @param {Terms} terms
 */
export function isShown({ kind, operations }) {
  return (
    ["operations", "change", "cancellation"].includes(kind) && Boolean(operations?.every((each) => KINDS[each.kind]))
  );
}

/**
 * @param {HTMLElement} element
 * @param {Terms} terms
 */
export function fillTerms(element, terms) {
  const steps = stepsOf(terms);
  steps[steps.length - 1].facts.push(
    partyFact(say("jointAccount"), terms.address, terms),
    textFact(say("fee"), amountText(terms.fee)),
    terms.validUntil !== undefined && textFact(say("validUntil"), String(terms.validUntil)),
    terms.validUntilMillis !== undefined && textFact(say("deadline"), deadlineText(terms.validUntilMillis)),
  );
  const shown = document.createElement("div");
  for (const { title, facts } of steps) {
    const parts = copy("item-proposal-step");
    setText(parts.title, title);
    fillFacts(parts.facts, facts.filter(Boolean));
    shown.append(parts.root);
  }
  // An unchanged text keeps what the reader has selected.
  if (element.textContent !== shown.textContent) {
    element.replaceChildren(shown);
  }
}

/**
 * @param {Terms} terms
 * @returns {Step[]}
 */
function stepsOf(terms) {
  const { nextPolicy, operations = [] } = terms;
  if (!isShown(terms)) {
    return [{ title: say("stepUnreadable"), facts: [] }];
  }
  if (nextPolicy) {
    return [changeStep(terms.policy, nextPolicy)];
  }
  if (operations.length === 0) {
    return [{ title: say("stepCancel"), facts: [] }];
  }
  const steps = operations.map((operation) => operationStep(operation, terms));
  return steps.length > 1 ? [...steps, { title: say("stepsInAll", steps.length), facts: [] }] : steps;
}

/**
 * @param {Policy} present
 * @param {Policy} next
 * @returns {Step}
 */
function changeStep(present, next) {
  const has = (/** @type {Policy} */ policy, /** @type {Signer} */ { key }) =>
    policy.signers.some((each) => each.key === key);
  return {
    title: say("stepChange", next.required, next.signers.length),
    facts: [
      signersFact(
        say("signersJoin"),
        next.signers.filter((signer) => !has(present, signer)),
      ),
      signersFact(
        say("signersLeave"),
        present.signers.filter((signer) => !has(next, signer)),
      ),
      signersFact(
        say("signersStay"),
        next.signers.filter((signer) => has(present, signer)),
      ),
    ],
  };
}

/**
 * @param {string} name
 * @param {Signer[]} signers
 * @returns {Fact | false}
 */
function signersFact(name, signers) {
  const lines = (/** @type {Signer} */ signer) => namedWhole(signer.name ?? say("signerUnnamed"), signer.key);
  return signers.length > 0 && [name, (element) => element.replaceChildren(...signers.flatMap(lines))];
}

/**
 * @param {Operation} operation
 * @param {Terms} terms
 * @returns {Step}
 */
function operationStep(operation, terms) {
  const { moved, hold, definition, totals, memo } = operation;
  const [title, recipient] = KINDS[operation.kind] ?? ["stepUnreadable", "to"];
  const amount = moved ?? hold?.held;
  const party = (/** @type {string} */ key, /** @type {string | undefined} */ address) =>
    address !== undefined && partyFact(say(key), address, terms);
  return {
    title: say(title, amount ? amountText(amount) : operation.symbol),
    facts: [
      party("stepHolder", operation.holder),
      party(recipient, operation.recipient),
      party("shop", operation.shop),
      party("payer", hold?.payer),
      party("payee", hold?.payee),
      hold && textFact(say("heldAmount"), lotText(hold.held)),
      hold?.price && textFact(say("price"), lotText(hold.price)),
      hold && textFact(say("stepHoldUntil"), deadlineText(hold.deadlineMillis)),
      hold && codeFact(say("hold"), hold.id),
      moved?.asset !== undefined && !hold && textFact(say("expiry"), moved.lastDay ?? say("neverExpires")),
      operation.sale !== undefined && codeFact(say("stepSale"), operation.sale),
      operation.day !== undefined && textFact(say("stepDay"), operation.day),
      totals && textFact(say("stepTotals"), say("stepTotalsAre", totals.issued, totals.redeemed, totals.expired)),
      party("issuer", definition?.creator),
      ...(definition ? definitionFacts(definition) : []),
      memo !== "" && quotedFact(say("stepMemo"), memo),
    ],
  };
}

/**
 * @param {Schemas["DefinitionView"]} definition
 * @returns {Fact[]}
 */
function definitionFacts({ name, symbol, decimals, cap, utcOffsetMinutes, transferable, controllable, membersOnly }) {
  const rules = [
    say(transferable ? "transferable" : "notTransferable"),
    say(controllable ? "controllable" : "notControllable"),
    say(membersOnly ? "membersOnly" : "openToAll"),
  ];
  return [
    quotedFact(say("name"), name),
    textFact(say("decimals"), String(decimals)),
    textFact(say("cap"), cap === undefined ? say("noLimit") : sentence(unitsToExact(cap, decimals), symbol)),
    textFact(say("zone"), `UTC${utcOffsetMinutes < 0 ? "−" : "+"}${Math.abs(utcOffsetMinutes) / 60}`),
    textFact(say("assetRules"), rules.join(" · ")),
  ];
}

/**
 * A whole address beside the member's own name for it.
 *
 * @param {string} label
 * @param {string} address
 * @param {Terms} terms
 * @returns {Fact}
 */
function partyFact(label, address, terms) {
  const known = address === terms.address ? terms.accountName : whileDeciding(() => nameOf(address));
  const name = NOBODY.test(address) ? say("partyNobody") : (known ?? say("partyUnknown"));
  return [label, (element) => element.replaceChildren(...namedWhole(name, address))];
}

/**
 * @param {string} name
 * @param {string} text an address or a key
 */
function namedWhole(name, text) {
  const strong = document.createElement("strong");
  const code = document.createElement("code");
  strong.textContent = name;
  code.className = "whole";
  setWhole(code, text);
  return [strong, code];
}

/**
 * A stranger's text, which cannot pass for another line.
 *
 * @param {string} label
 * @param {string} text
 * @returns {Fact}
 */
function quotedFact(label, text) {
  const quote = document.createElement("q");
  quote.dir = "auto";
  quote.textContent = defused(text);
  return [label, (element) => element.replaceChildren(quote)];
}

/**
 * @param {string} label
 * @param {string} text
 * @returns {Fact}
 */
export function codeFact(label, text) {
  return [label, (element) => fillCode(element, text)];
}

/** @param {Amount} amount */
export function amountText({ quantity, symbol }) {
  return sentence(exact(quantity), symbol);
}

/** @param {Amount} amount */
function lotText(amount) {
  const expiry = amount.lastDay ? say("validThrough", amount.lastDay) : say("neverExpires");
  return amount.asset ? `${amountText(amount)}, ${expiry}` : amountText(amount);
}

/**
 * A proposer can name a time that no date has.
 *
 * @param {number} millis
 */
function deadlineText(millis) {
  return Number(millis) > LAST_TIME_MILLIS ? say("always") : timeText(millis);
}
