// Carries out a sale, a refund or a cancellation once, and finds out how it ended.
//
// A request is stored in the browser before it is sent, and stays there until the cashier has seen its end. It has its
// own order number or idempotency key, so sending it again never pays again.
import { call, freshName, get, post } from "../wallet/api.js";
import { keep, kept } from "./storage.js";

const WAIT = { Prefer: "wait=10" };
const PAUSE_MILLIS = 1000;

/** Later the customer may have paid in cash and left, so only the cashier may send the request again. */
const RESEND_MILLIS = 30_000;

/** The wallet works on a request for up to 30 s before it stores it. Only after that can a request be missing. */
const ARRIVAL_MILLIS = 45_000;

/** The wallet forgets a cancellation in a restore, so the till repeats it for this long. */
const STALL_MILLIS = 3_600_000;
const STALL_PAUSE_MILLIS = 10_000;

/** How far a tablet's clock may be ahead of the wallet's. */
const SKEW_MILLIS = 86_400_000;

/** 64 random bits keep apart the orders of all tills of a shop. */
const ORDER_DIGITS = 16;

export function saleRequest(asset, card, quantity, earnQuantity) {
  const order = freshName().slice(0, ORDER_DIGITS).toUpperCase().replace(/.{4}(?!$)/g, "$&-");
  const sale = { order, card, asset: asset.asset, quantity, earnQuantity };
  return { id: order, order, asset, sale, soldAt: Date.now() };
}

/** Without a quantity, it undoes all that is left. */
export function refundRequest(asset, sale, quantity) {
  return { id: freshName(), order: sale.order, asset, refund: { quantity }, refundsBefore: sale.refunds.length };
}

/** Ends a sale whose result is not known. The sale then takes nothing, or returns what it took. */
export function cancelRequest(asset, { order, card, quantity, earnQuantity }, soldAt) {
  return { id: `cancel ${order}`, order, asset, cancel: { card, quantity, earnQuantity }, soldAt };
}

/** Stores a request that the cashier sends now. A cancellation replaces its sale. */
export function begin(till, request) {
  return keep(Object.assign(request, { till: nameOf(till), sentAt: Date.now() }), request.cancel && request.order);
}

/** The requests of this till whose end the cashier has not confirmed, the oldest first. */
export async function unfinished(till) {
  return (await kept()).filter((request) => isOf(till, request));
}

export function isOf(till, request) {
  return request.till === nameOf(till);
}

/**
 * Yields what is known of a request until it has ended. A step has the `sale` and the `refund`, or a `failure`.
 *
 * Its `state` is `unknown`, `missing` or `pending`, and at the end `final`, `cancelled`, `failed` or `refused`. An open
 * cancellation is `cancelling`, or `absent` while the wallet does not have its sale.
 *
 * @param inDoubt whether the request may have been sent before
 * @param isWanted whether anyone still waits for the next step
 */
export async function* stepsOf(request, inDoubt, isWanted) {
  for (let doubt = inDoubt; isWanted(); doubt = true) {
    const step = await (request.cancel ? cancel(request) : ask(request, doubt, isWanted));
    if (!isWanted()) {
      return;
    }
    yield step;
    if (hasEnded(step)) {
      return;
    }
    const isLate = step.state === "absent" && isOlder(request.sentAt, ARRIVAL_MILLIS);
    await new Promise((resolve) => setTimeout(resolve, isLate ? STALL_PAUSE_MILLIS : PAUSE_MILLIS));
  }
}

export function hasEnded({ state }) {
  return ["final", "cancelled", "failed", "refused"].includes(state);
}

async function ask(request, inDoubt, isWanted) {
  try {
    // The cashier may cancel the sale during the look-up.
    return (inDoubt && (await lookUp(request))) || (isWanted() && (await send(request, inDoubt)));
  } catch (failure) {
    return { state: "unknown", failure };
  }
}

/** A sale that has become final meanwhile gets an ordinary refund. */
async function cancel(request) {
  try {
    const { sale, refund } = await post(`/sales/${request.order}/refunds`, {});
    const state = sale.cancelled ? "cancelled" : { final: "cancelled", failed: "failed" }[refund.state];
    return { state: state ?? "cancelling", sale, refund };
  } catch (failure) {
    if (failure.code === "unknown-order") {
      return isOlder(request.sentAt, STALL_MILLIS) ? endUnknown(request, failure) : { state: "absent" };
    }
    if (failure.code === "sale-failed") {
      return { state: "cancelled" };
    }
    const mayPass = !failure.outcome || ["locked", "sale-pending"].includes(failure.code);
    return { state: mayPass ? "cancelling" : "refused", failure };
  }
}

/** A restore can have taken a paid sale together with its customer, but only a sale from before that restore. */
async function endUnknown({ soldAt = 0 }, failure) {
  try {
    const { lostUntilMillis } = await get("/tills/current");
    if (lostUntilMillis === undefined && failure.outcome !== "unpaid") {
      return { state: "cancelling" };
    }
    const mayBeLost = lostUntilMillis !== undefined && soldAt < lostUntilMillis + SKEW_MILLIS;
    return mayBeLost ? { state: "refused", failure } : { state: "cancelled" };
  } catch {
    return { state: "absent" };
  }
}

/** What the wallet has of a request; nothing if the request is to be sent again. */
async function lookUp(request) {
  const sale = await call("GET", `/sales/${request.order}`, undefined, WAIT).catch((failure) => {
    if (failure.code !== "unknown-order") {
      throw failure;
    }
  });
  const refund = sale?.refunds.find(({ id }) => id === request.refundId);
  if (request.sale ? sale : refund) {
    return stepOf(sale, refund);
  }
  // Only a repetition tells whether a new refund of the sale is this one.
  const mayHaveArrived = request.refund && (sale?.cancelled || sale?.refunds.length > request.refundsBefore);
  if (mayHaveArrived || !isOlder(request.sentAt, RESEND_MILLIS)) {
    return undefined;
  }
  const isMissing = !sale?.recovering && isOlder(request.resentAt ?? request.sentAt, ARRIVAL_MILLIS);
  return { state: isMissing ? "missing" : "unknown" };
}

export function isOlder(time, millis) {
  return Math.abs(Date.now() - time) > millis;
}

async function send(request, inDoubt) {
  if (inDoubt) {
    await keep(Object.assign(request, { resentAt: Date.now() }));
  }
  try {
    if (request.sale) {
      return stepOf(await post("/sales", request.sale, WAIT));
    }
    const headers = { ...WAIT, "Idempotency-Key": request.id };
    const { sale, refund, repeated } = await post(`/sales/${request.order}/refunds`, request.refund, headers);
    // A first attempt counts as repeated if somebody else has undone the sale.
    await keep(Object.assign(request, { refundId: refund.id }, repeated && !inDoubt && { wasUndone: true }));
    return stepOf(sale, refund);
  } catch (failure) {
    // The refusal of a repetition says nothing about the first attempt, unless it has an outcome.
    if (!failure.outcome && (inDoubt || failure.unsure !== false)) {
      throw failure;
    }
    return { state: "refused", failure };
  }
}

/** A state that this page does not know is never an end. */
function stepOf(sale, refund) {
  if (sale.cancelled && !refund) {
    return { state: "cancelled", sale };
  }
  const { state } = refund ?? sale;
  return { state: state === "final" || state === "failed" ? state : "pending", sale, refund };
}

/** A new key with the same shop and name is the same till. */
function nameOf(till) {
  return `${till.shop} ${till.name}`;
}
