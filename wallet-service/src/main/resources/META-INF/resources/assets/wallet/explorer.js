// Links to the explorer. Names are private, so they travel in the fragment, which no server receives.
import { nameOf } from "./names.js";

const base = document.documentElement.dataset.explorer;

/** Points a link to a page of the explorer. Hides the link if there is no explorer or no page. */
export function linkToExplorer(link, path, addresses = []) {
  link.hidden = !base || !path;
  if (!link.hidden) {
    const names = addresses.filter((address) => address && nameOf(address)).map((each) => [each, nameOf(each)]);
    const fragment = names.length ? `#names=${encodeURIComponent(JSON.stringify(Object.fromEntries(names)))}` : "";
    link.href = base.replace(/\/+$/, "") + path + fragment;
  }
}

/** The explorer knows a transfer only after a node has received it. */
export function linkTransfer(link, { transactionId, state, formerChain, sender, recipient }) {
  const known = transactionId && !formerChain && !["signed", "failed"].includes(state);
  linkToExplorer(link, known && `/tx/${transactionId}`, [sender, recipient]);
}

/** The id of a mining reward is the hash of its block. */
export function linkReceived(link, { id, transactionId, formerChain, sender, recipient }) {
  linkToExplorer(link, !formerChain && `/${sender ? "tx" : "block"}/${transactionId ?? id}`, [sender, recipient]);
}
