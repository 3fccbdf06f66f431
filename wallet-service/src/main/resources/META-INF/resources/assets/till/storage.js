// The till's open requests. Each request has its own entry, so that two tabs do not overwrite each other's.
import { transact } from "../wallet/database.js";
const DATABASE = "rensa.till";

/** Release 0.4 stored requests in localStorage, under names that begin with this. */
const FORMER = "rensa.till-request.";

/** Stores a request, and deletes the one that it replaces. It resolves when that is on the disk. */
export function keep(request, replacedId) {
  return transact(DATABASE, (store) => {
    if (replacedId) {
      store.delete(replacedId);
    }
    return store.put(request);
  });
}

/** A request that cannot be deleted is only shown again, as an earlier one. */
export function forget(request) {
  transact(DATABASE, (store) => store.delete(request.id)).catch(() => {});
}

/** The requests of all tills that this browser has served, the oldest first. */
export async function kept() {
  for (const name of Object.keys(localStorage).filter((each) => each.startsWith(FORMER))) {
    await keep(JSON.parse(localStorage.getItem(name)));
    localStorage.removeItem(name);
  }
  return (await transact(DATABASE, (store) => store.getAll())).sort((one, other) => one.sentAt - other.sentAt);
}
