// What entries alone do not say: that a payment to the own account was a cancellation, and how an offer has ended.
import { get, query } from "./api.js";
import { exact } from "./money.js";

/**
 * @import { components } from "wallet-api"
 *
 * @typedef {components["schemas"]} Schemas
 * @typedef {Schemas["EntryView"]} Entry
 * @typedef {Pick<Schemas["ReceivedView"], "sender" | "operations"> & {state: string, cancelling?: boolean}} Cause
 * @typedef {Entry & {cancelled?: Cause, offer?: {isDeclined: boolean}}} Explained
 */

/**
 * Returns a function that explains a page of entries. A release gets the `offer` that it has ended. The two entries of a
 * cancellation become one, with the `cancelled` transfer. An entry stays as it is if its cause cannot be read.
 *
 * @param {string} path of the wallet
 * @returns {(entries: Entry[]) => Promise<Explained[]>}
 */
export function causesOf(path) {
  // Only final causes are kept, and only those of the entries that are shown.
  /** @type {Map<string | undefined, Cause | undefined>} */
  let known = new Map();
  return async (entries) => {
    const unclear = entries.filter((entry) => entry.transactionId && (mayCancel(entry) || entry.kind === "release"));
    const wanted = new Map(unclear.map((entry) => [entry.transactionId, entry]));
    /** @type {typeof known} */
    const causes = new Map();
    await Promise.all(
      Array.from(wanted, async ([id, entry]) => {
        causes.set(id, known.get(id) ?? (await causeOf(path, entry).catch(() => undefined)));
      }),
    );
    known = new Map([...causes].filter(([, cause]) => ["final", "replaced"].includes(cause?.state ?? "")));
    return entries.flatMap((entry) => explained(entry, causes.get(entry.transactionId)));
  };
}

/** @param {Entry} entry */
function mayCancel({ kind, address, counterparty, transferId }) {
  return kind === "payment" && address === counterparty && Boolean(transferId);
}

/**
 * The own transfer, or else the received payment.
 *
 * @param {string} path
 * @param {Entry} entry
 * @returns {Promise<Cause | undefined>}
 */
async function causeOf(path, { transferId, transactionId, atMillis }) {
  if (transferId) {
    return get(`/transfers/${encodeURIComponent(transferId)}`);
  }
  const [from, to] = [atMillis, atMillis + 1].map((millis) => new Date(millis).toISOString());
  /** @type {{received: Schemas["ReceivedView"][]}} */
  const { received } = await get(`${path}/received${query({ asset: "all", from, to })}`);
  return received.find((payment) => payment.transactionId === transactionId);
}

/**
 * @param {Entry} entry
 * @param {Cause | undefined} cause
 * @returns {Explained[]}
 */
function explained(entry, cause) {
  if (mayCancel(entry) && cause?.cancelling) {
    return exact(entry.quantity) < 0n ? [{ ...entry, cancelled: cause }] : [];
  }
  const hold = cause?.operations?.find(({ kind, hold }) => kind === "release" && hold?.id === entry.hold)?.hold;
  const isOffer = entry.kind === "release" && hold?.price;
  return [isOffer ? { ...entry, offer: { isDeclined: cause?.sender === hold.payee } } : entry];
}
