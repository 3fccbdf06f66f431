// What all requests for assets share: reading a quantity, the confirmation, and delivery exactly once.
import { post } from "../api.js";
import { deliveryOf, follow } from "../delivery.js";
import { copy, decide, say, setOptional, setText } from "../dom.js";
import { fillFacts, textFact } from "../facts.js";
import { judge } from "../forms.js";
import { coins, exact, isEither, meaningsOf, parseQuantity, sentence, showAll } from "../money.js";
import { status, symbol } from "../network.js";
import { approvalFacts } from "../policy.js";
import { sizesOf, summaryOf } from "./operations.js";

const PAYING = ["issue", "transfer", "redeem"];

/** The decimal text in a field, or undefined after marking the field as invalid. */
export function readQuantity(field, definition, available) {
  const amount = parseQuantity(field.value, definition.decimals);
  return judge(field, quantityProblem(field.value, amount, definition, available)) ? coins(amount) : undefined;
}

function quantityProblem(text, amount, definition, available) {
  if (amount === null) {
    return unreadable(text, definition);
  }
  if (amount === 0n) {
    return say("amountNone");
  }
  return available !== undefined && amount > available ? say("quantityTooMuch", sentence(available, definition.symbol)) : "";
}

/** Why a text is no quantity of an asset. */
export function unreadable(text, { symbol, decimals }) {
  if (!text.trim()) {
    return say("amountMissing");
  }
  const meanings = isEither(text) ? meaningsOf(text) : [];
  if (meanings.length > 0 && parseQuantity(meanings[1], decimals) !== null) {
    return say("amountEither", ...meanings);
  }
  return decimals === 0 ? say("quantityWhole", symbol) : say("quantityDecimals", symbol, decimals);
}

/**
 * Returns a function that asks for confirmation and then sends operations. Its order has `walletId`, `account`, `memo`,
 * `operations` as the API takes them, and for the dialog `title`, `yes`, `help` and `facts`.
 *
 * @param place names the form, for a request that got no answer
 */
export function orderOf(parts, place) {
  const deliver = deliveryOf(parts, `rensa.unfinished-operations.${place}`, {
    send: ({ walletId, body }, headers) => post(`/wallets/${encodeURIComponent(walletId)}/operations`, body, headers),
    describe: (request) => setText(parts.unfinishedSum, request.summary),
    done: follow,
    payerOf: ({ walletId }) => walletId,
  });
  return async (order) => {
    const { walletId, account, memo, operations } = order;
    const shown = operations.map((operation) => ({ ...operation, symbol: operation.asset ?? operation.definition.symbol }));
    const costs = shown.filter(({ kind }) => PAYING.includes(kind)).map(({ quantity, symbol }) => ({ amount: exact(quantity), symbol }));
    const approval = await approvalFacts(walletId, costs);
    const facts = [...order.facts, ...approval];
    const yes = approval.length > 0 ? say("requestApproval") : order.yes;
    if (parts.form.isConnected && (await decide(confirmation({ ...order, facts, yes }, shown)))) {
      await deliver({ walletId, body: { account, memo, operations }, summary: summaryOf(shown) });
    }
  };
}

function confirmation({ title, yes, help, facts, memo, operations }, shown) {
  const parts = copy("dialog-order");
  setText(parts.title, title);
  setText(parts.yes, yes);
  setOptional(parts.help, help);
  showAll(parts.amount, sizesOf(shown));
  const all = [...facts, memo && textFact(say("memo"), memo), ...(operations[0].kind === "define" ? [] : feeFacts())];
  fillFacts(parts.facts, all.filter(Boolean));
  return parts;
}

/** The row of a confirmation for the fee, on a network that has fees. */
export function feeFacts() {
  const minimumFee = BigInt(status().network.minimumFee);
  return minimumFee > 0n ? [textFact(say("fee"), say("feeAtLeast", sentence(minimumFee, symbol())))] : [];
}
