// Payments to a wallet that wait in the mempool.
import { getFromNode } from "./network.js";

/** A mined payment leaves the mempool a moment before the wallet has read its block. It stays listed meanwhile. */
const LINGER_MILLIS = 3000;

/** Shared by the views of one wallet, so that a payment can still be opened in that moment. */
let recent = {};
const SHARED_MILLIS = 10_000;

/** Returns a function that loads the pending payments of the wallet at this path. */
export function incomingOf(path) {
  const seen = recent.path === path && Date.now() - recent.at < SHARED_MILLIS ? recent.seen : new Map();
  return async () => {
    const { incoming, complete } = await getFromNode(`${path}/incoming`, { incoming: [], complete: true });
    for (const [id, payment] of seen) {
      payment.missingSince ??= Date.now();
      if (Date.now() - payment.missingSince > LINGER_MILLIS) {
        seen.delete(id);
      }
    }
    for (const payment of incoming) {
      seen.set(payment.id, { ...payment, kind: "payment", state: "submitted" });
    }
    recent = { path, seen, at: Date.now() };
    return { payments: [...seen.values()].reverse(), complete };
  };
}
