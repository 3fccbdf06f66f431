// A customer's card. The link's secret is its fragment, which browsers put neither into a request nor into a referrer.
// The page sends it only in a body, and stores nothing.
import { offerThemes } from "../theme.js";
import { explain, post, takeKeyFrom } from "../wallet/api.js";
import { copy, fillList, say, setOptional, setText, timeText } from "../wallet/dom.js";
import { kindOf, showChange } from "../wallet/entries.js";
import { exact, show } from "../wallet/money.js";
import { debtText, expiryText, imageOf } from "./texts.js";

/** The customer sees a sale while still at the counter. */
const REFRESH_MILLIS = 5000;

/** A tab that stays open asks less often. */
const WATCHED_MILLIS = 120_000;
const IDLE_REFRESH_MILLIS = 60_000;

const ENDS = { "card-revoked": "cardRevoked", "unknown-card": "cardUnknown", "malformed-request": "cardUnknown" };

const content = document.getElementById("content");
const secret = location.hash.slice(1);
const parts = copy("card-open");
let openedAt = Date.now();
let timer;
let asked = 0;

async function refresh() {
  clearTimeout(timer);
  const question = ++asked;
  const answer = await post("/cards/view", { secret }).catch((failure) => ({ failure }));
  if (question !== asked) {
    return;
  }
  const end = ENDS[answer.failure?.code];
  if (end) {
    showProblem(new Error(say(end)));
    return;
  }
  if (!answer.failure) {
    showCard(answer);
  } else if (parts.root.isConnected) {
    // The code still works at a till.
    parts.stale.hidden = false;
  } else {
    showProblem(answer.failure);
  }
  const pause = Date.now() - openedAt < WATCHED_MILLIS ? REFRESH_MILLIS : IDLE_REFRESH_MILLIS;
  timer = setTimeout(() => document.visibilityState === "visible" && refresh(), pause);
}

function showProblem(failure) {
  const closed = copy("card-closed");
  explain(closed.problem, failure);
  content.replaceChildren(closed.root);
}

function showCard({ label, code, qr, balances, entries }) {
  parts.stale.hidden = true;
  setText(parts.label, label);
  setText(parts.code, code);
  if (!parts.qr.src) {
    parts.qr.src = imageOf(qr);
  }
  parts.nothing.hidden = balances.length > 0;
  fillList(parts.balances, balances, (balance) => balance.asset, () => copy("card-balance"), (item, balance) => {
    setText(item.name, balance.name);
    item.name.hidden = balance.name === balance.symbol;
    show(item.sum, exact(balance.quantity), balance.symbol);
    setOptional(item.expiry, balance.frozen ? say("cardFrozen") : expiryText(balance));
    setOptional(item.debt, debtText(balance));
  });
  // The last list stays while the wallet is reading blocks.
  if (entries) {
    parts.empty.hidden = entries.length > 0;
    fillList(parts.entries, entries, (entry) => entry.id, () => copy("card-entry"), fillEntry);
  }
  if (!parts.root.isConnected) {
    content.replaceChildren(parts.root);
  }
}

function fillEntry(item, entry) {
  setText(item.what, [kindOf(entry), entry.shopName].filter(Boolean).join(" · "));
  setText(item.time, timeText(entry.atMillis));
  showChange(item.amount, entry, entry.symbol);
  item.open.hidden = !entry.open;
}

takeKeyFrom(() => null);
offerThemes();
document.getElementById("language").hash = location.hash;
addEventListener("hashchange", () => location.reload());
if (secret) {
  document.addEventListener("visibilitychange", () => {
    openedAt = Date.now();
    if (document.visibilityState === "visible") {
      refresh();
    }
  });
  refresh();
} else {
  showProblem(new Error(say("cardUnknown")));
}
