// The last known status of the wallet and its network, shared by all views.
import { isSignedIn, signInAgain } from "../session.js";
import { identityOf } from "./actor.js";
import { get } from "./api.js";

let known = null;

export function symbol() {
  return known?.network?.coinSymbol ?? "";
}

export function hasAssets() {
  return known.rules >= 2;
}

/** The value of the parameter `asset` with which a list shows everything. Without it, lists show only coins. */
export function everything() {
  return hasAssets() ? "all" : "";
}

export function status() {
  return known;
}

/** Whether the caller has a role, or one that includes it. */
export function hasRole(role) {
  // A replica of the last release names no roles. It refuses what the caller may not do.
  return known.roles?.includes(role) ?? true;
}

export async function loadStatus() {
  const loaded = await get("/status");
  if (isSignedIn && known && identityOf(known.caller) !== identityOf(loaded.caller)) {
    // Another person has signed in in another tab, and must not get this person's forms.
    signInAgain();
  } else {
    known = loaded;
  }
}

export function height() {
  const heights = known.nodes.filter((node) => node.usable).map((node) => node.height);
  return Math.max(known.followedHeight ?? 0, ...heights);
}

export function hasNode({ network, nodes }) {
  return Boolean(network) && nodes.some((node) => node.usable);
}

/** Gets something that only a node knows, or the fallback while there is no node. The page has a notice for that. */
export async function getFromNode(path, fallback) {
  try {
    return hasNode(known) ? await get(path) : fallback;
  } catch (failure) {
    if (failure.code === "no-node") {
      return fallback;
    }
    throw failure;
  }
}

/** Whether the rules have refunds, revocations and guardians. */
export function hasRefunds() {
  return known.rules >= 3;
}

/** Whether the rules have holds and exchanges. */
export function hasHolds() {
  return known.rules >= 4;
}

/** The ledger's time, which a test network can move ahead. */
export function ledgerTime() {
  return known.ledgerTimeMillis ?? known.timeMillis;
}
