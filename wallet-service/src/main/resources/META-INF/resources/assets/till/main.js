// The till's page. Its key stays in this browser, so that a tablet is ready each morning. Only a till's key is kept.
import { offerThemes } from "../theme.js";
import { explain, get, takeKeyFrom } from "../wallet/api.js";
import { ask, copy, say } from "../wallet/dom.js";
import { submits } from "../wallet/forms.js";
import { Counter } from "./counter.js";
import { unfinished } from "./requests.js";

const KEY = "rensa.till-key";
const RETRY_MILLIS = 3000;

const content = document.getElementById("content");
const signOut = document.getElementById("forget-key");
const title = document.title;
let key = localStorage.getItem(KEY);
let shift = new AbortController();
let counter;

async function open() {
  const till = await get("/tills/current");
  const requests = await unfinished(till).catch(() => {
    throw new Error(say("tillStorageClosed"));
  });
  localStorage.setItem(KEY, key);
  const { signal } = (shift = new AbortController());
  counter = new Counter(till, (failure) => signal.aborted || askForKey(failure), signal);
  document.title = `${till.shopName} · ${till.name}`;
  signOut.hidden = false;
  content.replaceChildren(counter.root);
  counter.open(requests);
}

function askForKey(failure) {
  shift.abort();
  key = null;
  localStorage.removeItem(KEY);
  document.title = title;
  signOut.hidden = true;
  const parts = copy("till-key");
  if (failure) {
    explain(parts.error, failure);
  }
  submits(parts.form, parts.error, async () => {
    key = parts.key.value.normalize("NFKC").trim();
    if (!/^[!-~]+$/.test(key)) {
      throw new Error(say("keyMissing"));
    }
    await open().catch((refusal) => {
      throw refusal.code === "role-missing" ? new Error(say("tillOtherRole")) : refusal;
    });
  });
  content.replaceChildren(parts.root);
}

/** A tablet often starts before its network does. */
async function start() {
  try {
    await open();
  } catch (failure) {
    if (failure.status === 401 || failure.code === "role-missing") {
      askForKey(failure);
      return;
    }
    const parts = copy("till-closed");
    explain(parts.problem, failure);
    content.replaceChildren(parts.root);
    setTimeout(start, RETRY_MILLIS);
  }
}

takeKeyFrom(() => key);
offerThemes();
signOut.addEventListener("click", async () => {
  const warning = await counter.warning().catch(() => say("tillStorageClosed"));
  if (await ask(say("tillSignOutAsk"), warning || say("tillSignOutHelp"), say("forgetKey"))) {
    askForKey();
  }
});
if (key) {
  start();
} else {
  askForKey();
}
