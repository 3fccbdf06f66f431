// The till's open requests. They are in IndexedDB, because browsers write localStorage to the disk only seconds later.
// Each request has its own entry, so that two tabs do not overwrite each other's.
const DATABASE = "rensa.till";
const REQUESTS = "requests";

/** Release 0.4 stored requests in localStorage, under names that begin with this. */
const FORMER = "rensa.till-request.";

/** Stores a request, and deletes the one that it replaces. It resolves when that is on the disk. */
export function keep(request, replacedId) {
  return transact((store) => {
    if (replacedId) {
      store.delete(replacedId);
    }
    return store.put(request);
  });
}

/** A request that cannot be deleted is only shown again, as an earlier one. */
export function forget(request) {
  transact((store) => store.delete(request.id)).catch(() => {});
}

/** The requests of all tills that this browser has served, the oldest first. */
export async function kept() {
  for (const name of Object.keys(localStorage).filter((each) => each.startsWith(FORMER))) {
    await keep(JSON.parse(localStorage.getItem(name)));
    localStorage.removeItem(name);
  }
  return (await transact((store) => store.getAll())).sort((one, other) => one.sentAt - other.sentAt);
}

/** Each transaction has its own connection, because a browser can close one while the tablet sleeps. */
async function transact(work) {
  const database = await new Promise((resolve, reject) => {
    const opening = indexedDB.open(DATABASE, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(REQUESTS, { keyPath: "id" });
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(opening.error);
  });
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(REQUESTS, "readwrite", { durability: "strict" });
    const operation = work(transaction.objectStore(REQUESTS));
    transaction.oncomplete = () => resolve(operation.result);
    transaction.onabort = () => reject(transaction.error);
  }).finally(() => database.close());
}
