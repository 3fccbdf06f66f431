// The session of a person who has signed in at oauth2-proxy. The proxy does the sign-in; a page only reloads.
const PLACE = "rensa.place-before-sign-in";

/** The server renders this link only at the proxy's host. */
const signOut = document.getElementById("sign-out");

/** A reload would cancel a sign-in or sign-out that is under way. After this time the person has cancelled it. */
const LEAVING_MILLIS = 30_000;

let leftAtMillis = 0;

/** @type {boolean} */
export const isSignedIn = signOut !== null;

/**
 * Shows who is signed in, and returns to the place where the last session has ended.
 *
 * @returns {Promise<void>}
 */
export async function showSession() {
  if (!signOut) {
    return;
  }
  signOut.addEventListener("click", () => (leftAtMillis = Date.now()));
  // The back button may restore a page of a session that has ended.
  addEventListener("pageshow", (event) => event.persisted && location.reload());
  const place = sessionStorage.getItem(PLACE);
  sessionStorage.removeItem(PLACE);
  if (place && !location.hash) {
    history.replaceState(null, "", place);
  }
  try {
    /** @type {{user: string, preferredUsername?: string}} */
    const person = await (await fetch("/oauth2/userinfo", { cache: "no-store" })).json();
    document.getElementById("person")?.replaceChildren(person.preferredUsername ?? person.user);
  } catch {
    // The page's own calls report a lost connection or an ended session.
  }
}

/**
 * Reloads the page, so that the proxy leads to the provider. The provider's form drops the URL's fragment, so the tab
 * keeps it.
 *
 * A page without the focus only closes. The person may be signing out in another tab, and the provider would begin a
 * new session until its own has ended.
 *
 * @returns {void}
 */
export function signInAgain() {
  if (isSignedIn && Date.now() - leftAtMillis > LEAVING_MILLIS) {
    leftAtMillis = Date.now();
    sessionStorage.setItem(PLACE, location.hash);
    if (document.hasFocus()) {
      location.reload();
    } else {
      closeUntilFocus();
    }
  }
}

/** @returns {void} */
function closeUntilFocus() {
  leftAtMillis = Number.POSITIVE_INFINITY;
  for (const part of document.body.children) {
    part.setAttribute("hidden", "");
  }
  const notice = document.createElement("p");
  notice.textContent = signOut?.dataset.ended ?? "";
  document.body.append(notice);
  addEventListener("focus", () => location.reload(), { once: true });
}
