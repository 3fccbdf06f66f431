// Shows the view of the current URL and keeps it up to date. A view is { root, refresh?(), poll?(), mayLeave?() }:
// `refresh` reloads all its data after a change, and `poll` reloads the small part that no event announces.
import { administrationView } from "./administration.js";
import { NoAnswer, Problem, apiKey, explain, get, keepKey } from "./api.js";
import { approvalsView, loadWaiting } from "./approvals.js";
import { assetView, assetsView } from "./asset/asset.js";
import { defineView } from "./asset/define.js";
import { reportView } from "./asset/report.js";
import { spendView } from "./asset/spend.js";
import { taskView } from "./asset/tasks.js";
import { backupsView } from "./backups.js";
import { cardsView, customerView, narrowRoleView } from "./cards.js";
import { contactsView } from "./contacts.js";
import { createView } from "./create.js";
import { announce, copy, say, setText, updateTimes } from "./dom.js";
import { isHearing, listen } from "./events.js";
import { linkToExplorer } from "./explorer.js";
import { holdsView } from "./hold/list.js";
import { placeView } from "./hold/place.js";
import { holdView } from "./hold/settle.js";
import { jointAccountView } from "./joint/account.js";
import { jointAccountsView } from "./joint/accounts.js";
import { loadProposals } from "./joint/proposals.js";
import { jointChangeView, jointPayView } from "./joint/propose.js";
import { keyView } from "./key.js";
import { keysView } from "./keys.js";
import { loadNames } from "./names.js";
import { hasAssets, hasNode, hasRole, height, loadStatus, status } from "./network.js";
import { showNotices } from "./notices.js";
import { payoutView } from "./payout.js";
import { payoutReportView } from "./payouts.js";
import { receiveView } from "./receive.js";
import { receivedView } from "./received.js";
import { reviewView } from "./review.js";
import { sendView } from "./send.js";
import { isSignedIn, showSession, signInAgain } from "../session.js";
import { settingsView } from "./settings.js";
import { statementView } from "./statement.js";
import { offerThemes } from "../theme.js";
import { transferView } from "./transfer.js";
import { vaultView } from "./vault.js";
import { walletView } from "./wallet.js";
import { walletsView } from "./wallets.js";
import { webhooksView } from "./webhooks.js";

/** An idle tab polls little and reloads rarely, which keeps it under 5 MB per hour. */
const POLL_MILLIS = 5000;
const RELOAD_MILLIS = 60_000;
const BURST_MILLIS = 200;

/** A node's balance may lag behind an event, so the following round reloads too. */
const RELOADS_PER_CHANGE = 2;

const ROLES = ["spender", "approver", "enroller", "admin"];

/** The path, the section and the view, and the role without which the view is of no use. */
const ROUTES = [
  [/^#?\/?$/, "wallets", walletsView],
  [/^#\/new$/, "wallets", createView, "admin"],
  [/^#\/new\/(import)$/, "wallets", createView, "admin"],
  [/^#\/new\/customer$/, "wallets", customerView, "enroller"],
  [/^#\/wallets\/([^/]+)$/, "wallets", walletView],
  [/^#\/wallets\/([^/]+)\/cards$/, "wallets", cardsView],
  [/^#\/wallets\/([^/]+)\/send$/, "wallets", sendView, "spender"],
  [/^#\/wallets\/([^/]+)\/receive$/, "wallets", receiveView],
  [/^#\/wallets\/([^/]+)\/received\/([^/]+)$/, "wallets", receivedView],
  [/^#\/wallets\/([^/]+)\/payouts$/, "wallets", payoutView],
  [/^#\/wallets\/([^/]+)\/payouts\/([^/]+)$/, "wallets", payoutReportView],
  [/^#\/wallets\/([^/]+)\/settings$/, "wallets", settingsView],
  [/^#\/wallets\/([^/]+)\/statement$/, "wallets", statementView],
  [/^#\/wallets\/([^/]+)\/(\d+)\/(redeem|transfer)\/([^/]+)$/, "wallets", spendView, "spender"],
  [/^#\/wallets\/([^/]+)\/issue\/([^/]+)$/, "wallets", payoutView],
  [/^#\/wallets\/([^/]+)\/holds$/, "wallets", holdsView],
  [/^#\/wallets\/([^/]+)\/holds\/(outgoing)$/, "wallets", holdsView],
  [/^#\/wallets\/([^/]+)\/holds\/(reserve|offer)$/, "wallets", placeView, "spender"],
  [/^#\/wallets\/([^/]+)\/holds\/([0-9a-f]{64})$/, "wallets", holdView],
  [/^#\/wallets\/([^/]+)\/joint$/, "wallets", jointAccountsView],
  [/^#\/wallets\/([^/]+)\/joint\/(\w+)$/, "wallets", jointAccountView],
  [/^#\/wallets\/([^/]+)\/joint\/(\w+)\/pay$/, "wallets", jointPayView, "approver"],
  [/^#\/wallets\/([^/]+)\/joint\/(\w+)\/signers$/, "wallets", jointChangeView, "approver"],
  [/^#\/assets$/, "assets", assetsView],
  [/^#\/assets\/new$/, "assets", defineView, "spender"],
  [/^#\/assets\/([^/]+)$/, "assets", assetView],
  [/^#\/assets\/([^/]+)\/statement$/, "assets", reportView],
  [/^#\/assets\/([^/]+)\/(issue|admit|freeze|unfreeze|reclaim|hand-over|refund|revoke|appoint)$/, "assets", taskView, "spender"],
  [/^#\/assets\/([^/]+)\/(refund)\/([0-9a-f]{64})$/, "assets", taskView, "spender"],
  [/^#\/transfers\/([^/]+)$/, "wallets", transferView],
  [/^#\/approvals$/, "approvals", approvalsView],
  [/^#\/contacts$/, "contacts", contactsView],
  [/^#\/vault$/, "vault", vaultView],
  [/^#\/administration$/, "administration", administrationView, "admin"],
  [/^#\/keys$/, "administration", keysView, "admin"],
  [/^#\/webhooks$/, "administration", webhooksView, "admin"],
  [/^#\/backups$/, "administration", backupsView, "admin"],
  [/^#\/review$/, "administration", reviewView, "admin"],
];

const content = document.getElementById("content");
const title = document.title;
let view = null;
let shown = null;
let visits = 0;
let asking = false;
let wake = () => {};
let woken = new Promise((resolve) => (wake = resolve));
let reloadsDue = 0;
let reloadedAt = 0;
let statusAtReload = null;

async function route() {
  if (location.hash && !location.hash.startsWith("#/")) {
    return;
  }
  if (view?.mayLeave && location.hash !== shown && !(await stepOut())) {
    return;
  }
  shown = location.hash;
  const visit = ++visits;
  const [pattern, section, make, role] = ROUTES.find(([path]) => path.test(location.hash)) ?? [];
  for (const link of document.querySelectorAll("[data-nav]")) {
    link.toggleAttribute("aria-current", link.dataset.nav === section);
    if (link.dataset.nav === section) {
      link.setAttribute("aria-current", "page");
    }
  }
  keepLanguageLink();
  view = null;
  if (!content.firstElementChild?.matches("section")) {
    content.replaceChildren(copy("view-loading").root);
  }
  const next = await viewOf(pattern, make, role).catch((failure) =>
    failure instanceof Problem && needsOtherKey(failure) ? strangerView(failure) : problemView(failure),
  );
  if (visit === visits) {
    enter(next);
    if (reloadsDue > 0) {
      wake();
    }
  }
}

/** After a restore, only the administrator's key of the settings opens the page. */
function needsOtherKey(problem) {
  return problem.status === 401 || problem.code === "restore-unconfirmed";
}

async function viewOf(pattern, make, role) {
  const navigation = document.querySelector(".top nav");
  navigation.hidden = false;
  try {
    await loadStatus();
  } catch (failure) {
    if (failure.code !== "role-missing") {
      throw failure;
    }
    navigation.hidden = true;
    delete document.body.dataset.lacks;
    document.getElementById("with-key").hidden = isSignedIn;
    return narrowRoleView();
  }
  await Promise.all([loadFrame(), loadNames()]);
  showStatus();
  if (!make) {
    throw new Error(say("problemPage"));
  }
  if (role && !hasRole(role)) {
    throw new Error(say("roleMissing"));
  }
  return make(...pattern.exec(location.hash).slice(1).map(decodeURIComponent));
}

function enter(next) {
  view = next;
  content.replaceChildren(next.root);
  // A double click selects what has come to stand under the pointer.
  getSelection().removeAllRanges();
  const heading = next.root.querySelector("h1");
  document.title = heading ? `${heading.textContent.trim()} · ${title}` : title;
  if (heading && visits > 1) {
    heading.tabIndex = -1;
    heading.focus();
    scrollTo(0, 0);
  }
}

/** Asks a view that holds something unfinished; goes back to it if it wants to stay. */
async function stepOut() {
  const wanted = location.hash;
  history.replaceState(null, "", shown || "#/");
  if (asking) {
    return false;
  }
  asking = true;
  const sure = await view.mayLeave();
  asking = false;
  if (!sure) {
    return false;
  }
  view = null;
  location.hash = wanted;
  return location.hash === shown;
}

/** Only the wallet's own refusals have a code. Another sign-in would not help with those, and would never end. */
function strangerView(failure) {
  if (!isSignedIn) {
    return keyView(failure, route);
  }
  if (failure.code) {
    return { ...problemView(failure), refresh: route, poll: route };
  }
  signInAgain();
  return { root: copy("view-loading").root };
}

function problemView(failure) {
  const parts = copy("view-problem");
  explain(parts.problem, failure);
  const retry = failure instanceof NoAnswer || ["no-node", "busy"].includes(failure.code) ? route : undefined;
  return { root: parts.root, refresh: retry, poll: retry };
}

/** The parts around the view that the status does not cover. */
async function loadFrame() {
  statusAtReload = status();
  // A badge must not keep the view from loading. The page of the approvals reports the failure.
  const open = loadProposals({ state: "open" }).catch(() => ({ proposals: [] }));
  const [vault, approvals, { proposals }] = await Promise.all([get("/vault"), loadWaiting(), open]);
  document.getElementById("notice-locked").hidden = !vault.locked;
  const count = document.getElementById("approvals-count");
  count.hidden = approvals.length + proposals.length === 0;
  setText(count, String(approvals.length + proposals.length));
  reloadedAt = Date.now();
}

function showStatus() {
  const { network, ready, limited } = status();
  document.getElementById("notice-silent").hidden = true;
  document.getElementById("notice-session").hidden = true;
  showNotices(status());
  const tip = height();
  setText(
    document.getElementById("network"),
    ready ? say("networkIs", network.name, tip.toLocaleString("en")) : say("networkUnknown"),
  );
  document.getElementById("with-key").hidden = !apiKey();
  const lacks = { assets: !hasAssets(), contacts: limited, vault: limited, administration: !hasRole("admin") };
  for (const link of document.querySelectorAll("[data-nav]")) {
    link.parentElement.hidden = Boolean(lacks[link.dataset.nav]);
  }
  document.body.classList.toggle("limited", Boolean(limited));
  // The styles hide each element whose `data-role` the caller lacks.
  document.body.dataset.lacks = ROLES.filter((role) => !hasRole(role)).join(" ");
  document.body.classList.toggle("only-coins", !hasAssets());
}

function changed() {
  reloadsDue = RELOADS_PER_CHANGE;
  wake();
}

/** Runs one round at a time: on a timer, and sooner after a change. */
async function keepFresh() {
  for (;;) {
    await Promise.race([pause(POLL_MILLIS), woken]);
    // Events come in bursts, and one round handles a whole burst.
    await pause(BURST_MILLIS);
    woken = new Promise((resolve) => (wake = resolve));
    if (document.visibilityState === "visible" && view && (view.refresh || isSignedIn)) {
      const begun = Date.now();
      await refresh(view);
      // A busy wallet has events all the time. The page then works at most half of the time.
      await pause(Math.min(Date.now() - begun, POLL_MILLIS));
    }
  }
}

function needsReload(before, now) {
  const newBlock = before.followedHeight !== now.followedHeight;
  const countsBlocks = content.querySelector("[data-confirming]");
  const missedEvents = !isHearing() && (newBlock || before.openTransfers !== now.openTransfers);
  return reloadsDue > 0 || missedEvents || (newBlock && countsBlocks) || Date.now() - reloadedAt > RELOAD_MILLIS;
}

async function refresh(current) {
  try {
    updateTimes();
    const before = status();
    await loadStatus();
    showStatus();
    if (before.ready !== status().ready || hasNode(before) !== hasNode(status())) {
      reloadsDue = RELOADS_PER_CHANGE;
      await loadNames();
    }
    if (view !== current) {
      return;
    }
    if (needsReload(statusAtReload, status())) {
      reloadsDue = Math.max(0, reloadsDue - 1);
      await Promise.all([loadFrame(), current.refresh?.()]);
    } else {
      await current.poll?.();
    }
  } catch (failure) {
    reloadsDue = RELOADS_PER_CHANGE;
    document.getElementById("notice-silent").hidden = !(failure instanceof NoAnswer);
    if (failure instanceof Problem && failure.status === 401) {
      // A reload would lose recovery words, or a secret that is shown once.
      const waits = isSignedIn && Boolean(current.mayLeave || document.querySelector("dialog[open]"));
      document.getElementById("notice-session").hidden = !waits;
      if (!waits) {
        route();
      }
    }
  }
}

function pause(millis) {
  return new Promise((resolve) => setTimeout(resolve, millis));
}

function keepLanguageLink() {
  const link = document.getElementById("language");
  link.href = link.getAttribute("href").split("#")[0] + location.hash;
}

document.getElementById("skip").addEventListener("click", (event) => {
  event.preventDefault();
  content.focus();
});
document.getElementById("forget-key").addEventListener("click", () => {
  keepKey(null);
  announce(say("keyForgotten"));
  route();
});
showSession();
offerThemes();
linkToExplorer(document.getElementById("explorer"), "/");
addEventListener("hashchange", route);
addEventListener("wallet-changed", changed);
document.addEventListener("visibilitychange", changed);
await route();
listen(changed);
keepFresh();
