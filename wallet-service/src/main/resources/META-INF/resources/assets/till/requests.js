// Carries out a sale or a refund once, and finds out how it ended.
//
// A request is stored in the browser before it is sent, and stays there until the cashier has seen its end. It has its
// own order number or idempotency key, so sending it again never pays again.
import { call, freshName, post } from "../wallet/api.js";

const STORED = "rensa.till-request.";
const WAIT = { Prefer: "handling=strict, wait=10" };
const PAUSE_MILLIS = 1000;

/** Later the customer may have paid in cash and left, so only the cashier may send the request again. */
const RESEND_MILLIS = 30_000;

/** The wallet works on a request for up to 30 s before it stores it. Only after that can a request be missing. */
const ARRIVAL_MILLIS = 45_000;

/** The wallet gives these refusals before it looks for an earlier attempt. */
const SAYS_NOTHING = [401, 403, 423, 429];

/** 64 random bits keep apart the orders of all tills of a shop. */
const ORDER_DIGITS = 16;

export function saleRequest(asset, card, quantity, earnQuantity) {
  const order = freshName().slice(0, ORDER_DIGITS).toUpperCase().replace(/.{4}(?!$)/g, "$&-");
  return { id: order, order, asset, sale: { order, card, asset: asset.asset, quantity, earnQuantity } };
}

/** Without a quantity, it undoes all that is left. */
export function refundRequest(asset, sale, quantity) {
  return { id: freshName(), order: sale.order, asset, refund: { quantity }, refundsBefore: sale.refunds.length };
}

/** Stores a request that the cashier sends now. It throws if the browser cannot store it. */
export function begin(till, request) {
  keep(Object.assign(request, { till: nameOf(till), sentAt: Date.now() }));
}

export function forget(request) {
  localStorage.removeItem(STORED + request.id);
}

/** The oldest request of this till whose end the cashier has not confirmed. */
export function unfinished(till) {
  return Object.keys(localStorage)
    .filter((name) => name.startsWith(STORED))
    .map((name) => JSON.parse(localStorage.getItem(name)))
    .filter((request) => request.till === nameOf(till))
    .sort((one, other) => one.sentAt - other.sentAt)[0];
}

/**
 * Yields what is known of a request until it has ended. `state` is `unknown`, `missing` or `pending`, and at the end
 * `final`, `failed` or `refused`. A step has the `sale` and the `refund`, or a `failure`.
 *
 * @param inDoubt whether the request may have been sent before
 * @param isShown whether anyone still waits for the next step
 */
export async function* stepsOf(request, inDoubt, isShown) {
  for (let doubt = inDoubt; ; doubt = true) {
    const step = await ask(request, doubt);
    yield step;
    if (!["unknown", "missing", "pending"].includes(step.state)) {
      return;
    }
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MILLIS));
    if (!isShown()) {
      return;
    }
  }
}

async function ask(request, inDoubt) {
  try {
    return (inDoubt && (await lookUp(request))) || (await send(request, inDoubt));
  } catch (failure) {
    return { state: "unknown", failure };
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
  const mayHaveArrived = request.refund && sale?.refunds.length > request.refundsBefore;
  if (mayHaveArrived || !isOlder(request.sentAt, RESEND_MILLIS)) {
    return undefined;
  }
  return { state: isOlder(request.resentAt ?? request.sentAt, ARRIVAL_MILLIS) ? "missing" : "unknown" };
}

function isOlder(time, millis) {
  return Math.abs(Date.now() - time) > millis;
}

async function send(request, inDoubt) {
  if (inDoubt) {
    keep(Object.assign(request, { resentAt: Date.now() }));
  }
  try {
    if (request.sale) {
      return stepOf(await post("/sales", request.sale, WAIT));
    }
    const headers = { ...WAIT, "Idempotency-Key": request.id };
    const { sale, refund } = await post(`/sales/${request.order}/refunds`, request.refund, headers);
    keep(Object.assign(request, { refundId: refund.id }));
    return stepOf(sale, refund);
  } catch (failure) {
    if (failure.unsure !== false || (inDoubt && SAYS_NOTHING.includes(failure.status))) {
      throw failure;
    }
    return { state: "refused", failure };
  }
}

/** A state that this page does not know is never an end. */
function stepOf(sale, refund) {
  const { state } = refund ?? sale;
  return { state: state === "final" || state === "failed" ? state : "pending", sale, refund };
}

/** Each request has its own entry, so that two tabs do not overwrite each other's. */
function keep(request) {
  localStorage.setItem(STORED + request.id, JSON.stringify(request));
}

/** A new key with the same shop and name is the same till. */
function nameOf(till) {
  return `${till.shop} ${till.name}`;
}
