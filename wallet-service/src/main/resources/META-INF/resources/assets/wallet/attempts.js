// Calls that create something and have no idempotency key. The tab notes what existed before such a call. After a lost
// answer, also after a reload, it can then tell what the call has created.
import { call } from "./api.js";
import { ask, say, timeText } from "./dom.js";

const ATTEMPT = "rensa.attempt.";

/**
 * Makes the call.
 *
 * @template T
 * @param {string} name
 * @param {(string | number)[]} earlier the ids of the things that exist before it
 * @param {() => Promise<T>} create
 */
export async function attempt(name, earlier, create) {
  sessionStorage.setItem(ATTEMPT + name, JSON.stringify(earlier));
  try {
    const created = await create();
    sessionStorage.removeItem(ATTEMPT + name);
    return created;
  } catch (failure) {
    if (!(/** @type {{unsure?: boolean}} */ (failure).unsure)) {
      sessionStorage.removeItem(ATTEMPT + name);
    }
    throw failure;
  }
}

/**
 * Those of the ids that are new since an attempt without an answer.
 *
 * @param {string} name
 * @param {(string | number)[]} ids
 */
export function newSince(name, ids) {
  const earlier = JSON.parse(sessionStorage.getItem(ATTEMPT + name) ?? "null") ?? ids;
  return ids.filter((id) => !earlier.includes(id));
}

/** @param {string} name */
export function endAttempt(name) {
  sessionStorage.removeItem(ATTEMPT + name);
}

/**
 * Creates a key or a card, whose secret only the answer has. It first revokes one whose answer was lost, but asks,
 * because another person may have created that. It returns nothing if the reader declines.
 *
 * @template T
 * @param {string} name
 * @param {string} path
 * @param {{id: string, createdAtMillis: number, revokedAtMillis?: number}[]} existing those that may be an attempt's
 * @param {() => Promise<T>} create
 */
export async function createSecret(name, path, existing, create) {
  const valid = existing.filter(({ revokedAtMillis }) => !revokedAtMillis);
  const ids = valid.map(({ id }) => id);
  const unseen = newSince(name, ids);
  for (const { id, createdAtMillis } of valid.filter((each) => unseen.includes(each.id))) {
    if (!(await ask(say("unseenAsk"), say("unseenHelp", timeText(createdAtMillis)), say("unseenReplace")))) {
      endAttempt(name);
      return undefined;
    }
    await call("DELETE", `${path}/${encodeURIComponent(id)}`);
  }
  return attempt(name, ids, create);
}
