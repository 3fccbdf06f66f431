// Fetches the page again when something happened and lays what is new into its live parts.
import { on } from "./events.js";
import { updateChain } from "./leap.js";
import { morph } from "./morph.js";
import { signInAgain } from "./session.js";

// A block's events come close together; one fetch shows them all.
const gatherMillis = 250;
const usualMillis = 5000;
const leastMillis = 700;
// The explorer learns the sizes of the mempools once per second.
const mempoolMillis = 1200;
const versionHeader = "Rensa-Page-Version";

let fetching = false;
let wanted = false;
let lastMillis = 0;
let stillMillis = 0;
let timer;

/** The page as the server last sent it; see PageChanges.java. */
let known = { version: "none", lines: [] };

function regions(root) {
  return [...root.querySelectorAll("[data-live]:not([data-live] *)")];
}

async function read(answer) {
  const version = answer.headers.get(versionHeader);
  if (!version) {
    return answer.text();
  }
  const parts = await answer.json();
  known = { version, lines: parts.flatMap((part) => (Array.isArray(part) ? known.lines.slice(part[0], part[0] + part[1]) : part)) };
  return known.lines.join("\n");
}

async function fetchPage() {
  // oauth2-proxy answers 401 instead of a redirect if a call accepts JSON.
  const headers = { Accept: "text/html, application/json", [versionHeader]: known.version };
  const answer = await fetch(location.href, { headers, cache: "no-store" });
  if (answer.status === 401) {
    signInAgain();
  }
  const page = new DOMParser().parseFromString(await read(answer), "text/html");
  if (!answer.ok) {
    return;
  }
  if (document.querySelector("[data-retry]")) {
    location.reload();
    return;
  }
  const ids = (root) => regions(root).map((region) => region.id).join();
  if (ids(page) !== ids(document)) {
    location.reload();
    return;
  }
  stillMillis = updateChain(() => regions(document).forEach((region) => morph(region, page.getElementById(region.id))));
  document.dispatchEvent(new Event("refreshed"));
  // A block is on its way to some nodes. Its arrival causes no event here.
  wanted ||= document.querySelector("[data-unsettled]") !== null;
}

async function refresh() {
  timer = undefined;
  if (fetching || document.visibilityState !== "visible") {
    wanted = true;
    return;
  }
  wanted = false;
  fetching = true;
  lastMillis = Date.now();
  try {
    await fetchPage();
  } catch {
    // The explorer may be restarting; the stream says so, and its return asks again.
  } finally {
    fetching = false;
    if (wanted && document.visibilityState === "visible") {
      soon();
    }
  }
}

function every() {
  return Number(document.querySelector("[data-every]")?.dataset.every ?? 0);
}

/** Refreshes the page as soon as its rate limit permits. */
export { soon as refreshSoon };

function soon() {
  const due = lastMillis + Math.max(leastMillis, every(), stillMillis);
  timer ??= setTimeout(refresh, Math.max(gatherMillis, due - Date.now()));
}

export function keepFresh() {
  const live = document.querySelector("[data-live], [data-retry]") !== null;
  for (const type of ["connected", "block", "tip", "node", "reorganisation"]) {
    on(type, () => {
      if (live) {
        soon();
      }
    });
  }
  if (!live) {
    return;
  }
  if (document.querySelector("[data-payments]")) {
    on("transaction", () => setTimeout(soon, mempoolMillis));
  }
  setInterval(() => {
    if (Date.now() - lastMillis >= usualMillis) {
      soon();
    }
  }, usualMillis / 2);
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") {
      soon();
    }
  });
}
