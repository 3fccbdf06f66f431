// One joint account: its balance, its present signers, and its proposals.
import { call, get, post, query } from "../api.js";
import { announce, ask, copy, copyText, say, setText, setWhole } from "../dom.js";
import { linkToExplorer } from "../explorer.js";
import { clicks, submits } from "../forms.js";
import { show } from "../money.js";
import { labelOf, titlesOf } from "../names.js";
import { symbol } from "../network.js";
import { linesOf, pageOf } from "./accounts.js";
import { fillProposals, fillSigners, loadOpenAndEnded } from "./proposals.js";

/**
 * @import { Account } from "./terms.js"
 *
 * @typedef {Record<"root" | "wallet" | "name" | "balance" | "address" | "copyAddress" | "policy" | "error", HTMLElement>
 *   & Record<"unproven" | "outsider" | "signers" | "namesError" | "remove" | "books", HTMLElement>
 *   & Record<"openSection" | "open" | "endedSection" | "ended" | "older", HTMLElement>
 *   & Record<"back" | "all" | "pay" | "change" | "explorer", HTMLAnchorElement>
 *   & {form: HTMLFormElement, lines: HTMLTextAreaElement}} Parts
 */

const ENDED_PER_PAGE = 10;

/**
 * @param {string} id of the wallet
 * @param {string} address
 */
export async function jointAccountView(id, address) {
  const wallet = `/wallets/${encodeURIComponent(id)}`;
  const path = `${wallet}/joint-accounts/${address}`;
  /** @type {Parts} */
  const parts = copy("view-joint-account");
  const titleOf = titlesOf();
  let shown = ENDED_PER_PAGE;
  const refresh = async () => {
    const [account, { open, ended, hasMore }] = await Promise.all([
      get(path),
      loadOpenAndEnded({ wallet: id, address }, shown),
    ]);
    showAccount(parts, account);
    await fillProposals(parts.open, open, titleOf, refresh);
    await fillProposals(parts.ended, ended, titleOf, refresh);
    parts.openSection.hidden = open.length === 0;
    parts.endedSection.hidden = ended.length === 0;
    parts.older.hidden = !hasMore;
  };
  setText(parts.wallet, labelOf(await get(wallet)));
  parts.back.href = `#${wallet}`;
  parts.all.href = `#${wallet}/joint`;
  parts.pay.href = `${pageOf({ walletId: id, address })}/pay`;
  parts.change.href = `${pageOf({ walletId: id, address })}/signers`;
  setWhole(parts.address, address);
  linkToExplorer(parts.explorer, `/address/${address}`);
  parts.copyAddress.addEventListener("click", () => copyText(address));
  clicks(parts.books, parts.error, () => openBooks(parts.name.textContent ?? "", address));
  clicks(parts.older, parts.error, () => {
    shown += ENDED_PER_PAGE;
    return refresh();
  });
  submits(parts.form, parts.namesError, async () => {
    await call("PATCH", path, JSON.stringify({ signers: linesOf(parts.lines.value) }));
    parts.form.reset();
    announce(say("saved"));
    await refresh();
  });
  clicks(parts.remove, parts.namesError, async () => {
    if (await ask(say("removeAsk", parts.name.textContent), say("jointRemoveHelp"), say("remove"))) {
      await call("DELETE", path);
      location.hash = `#${wallet}/joint`;
    }
  });
  await refresh();
  return { root: parts.root, refresh, poll: refresh };
}

/**
 * Opens the watch-only wallet that has the account's history, assets and statements. The first use creates it.
 *
 * @param {string} label
 * @param {string} address
 */
async function openBooks(label, address) {
  let [wallet] = (await get(`/names${query({ addresses: address })}`)).wallets;
  if (!wallet && (await ask(say("jointBooksAsk", label), say("jointBooksHelp"), say("jointBooksYes")))) {
    wallet = await post("/wallets", { label, addresses: [address] });
  }
  if (wallet) {
    location.hash = `#/wallets/${encodeURIComponent(wallet.id)}`;
  }
}

/**
 * @param {Parts} parts
 * @param {Account} account
 */
function showAccount(parts, account) {
  setText(parts.name, account.name);
  show(parts.balance, account.balance, symbol());
  setText(parts.policy, say("jointPolicy", account.required, account.signers.length));
  parts.unproven.hidden = account.proven;
  parts.outsider.hidden = account.signers.some(({ own }) => own);
  fillSigners(parts.signers, account.signers);
}
