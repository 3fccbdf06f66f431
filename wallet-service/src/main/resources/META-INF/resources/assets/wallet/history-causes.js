// What entries alone do not say: that a payment to the own account was a cancellation, and how an offer has ended.
import { get, query } from "./api.js";
import { exact } from "./money.js";

/**
 * Returns a function that explains a page of entries. A release gets the `offer` that it has ended. The two entries of a
 * cancellation become one, with the `cancelled` transfer. An entry stays as it is if its cause cannot be read.
 */
export function causesOf(path) {
  // Only final causes are kept, and only those of the entries that are shown.
  let known = new Map();
  return async (entries) => {
    const unclear = entries.filter((entry) => entry.transactionId && (mayCancel(entry) || entry.kind === "release"));
    const wanted = new Map(unclear.map((entry) => [entry.transactionId, entry]));
    const read = async ([id, entry]) => [id, known.get(id) ?? (await causeOf(path, entry).catch(() => undefined))];
    const causes = new Map(await Promise.all([...wanted].map(read)));
    known = new Map([...causes].filter(([, cause]) => ["final", "replaced"].includes(cause?.state)));
    return entries.flatMap((entry) => explained(entry, causes.get(entry.transactionId)));
  };
}

function mayCancel({ kind, address, counterparty, transferId }) {
  return kind === "payment" && address === counterparty && Boolean(transferId);
}

/** The own transfer, or else the received payment. */
async function causeOf(path, { transferId, transactionId, atMillis }) {
  if (transferId) {
    return get(`/transfers/${encodeURIComponent(transferId)}`);
  }
  const [from, to] = [atMillis, atMillis + 1].map((millis) => new Date(millis).toISOString());
  const { received } = await get(`${path}/received${query({ asset: "all", from, to })}`);
  return received.find((payment) => payment.transactionId === transactionId);
}

function explained(entry, cause) {
  if (mayCancel(entry) && cause?.cancelling) {
    return exact(entry.quantity) < 0n ? [{ ...entry, cancelled: cause }] : [];
  }
  const hold =
    entry.kind === "release" &&
    cause?.operations?.find(({ kind, hold }) => kind === "release" && hold.id === entry.hold)?.hold;
  return [hold?.price ? { ...entry, offer: { isDeclined: cause.sender === hold.payee } } : entry];
}
