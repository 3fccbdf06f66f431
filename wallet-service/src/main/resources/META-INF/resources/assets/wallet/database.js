// Open requests are kept in IndexedDB, because browsers write localStorage to the disk only seconds later.

const REQUESTS = "requests";

/**
 * Works on the requests of a database, whose keys are their `id`. It resolves when the change is on the disk.
 *
 * Each transaction has its own connection, because a browser can close one while the device sleeps.
 *
 * @template T
 * @param {string} name of the database
 * @param {(store: IDBObjectStore) => IDBRequest<T>} work
 * @returns {Promise<T>}
 */
export async function transact(name, work) {
  /** @type {IDBDatabase} */
  const database = await new Promise((resolve, reject) => {
    const opening = indexedDB.open(name, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(REQUESTS, { keyPath: "id" });
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(opening.error);
  });
  try {
    return await new Promise((resolve, reject) => {
      const transaction = database.transaction(REQUESTS, "readwrite", { durability: "strict" });
      const operation = work(transaction.objectStore(REQUESTS));
      transaction.oncomplete = () => resolve(operation.result);
      transaction.onabort = () => reject(transaction.error);
    });
  } finally {
    database.close();
  }
}
