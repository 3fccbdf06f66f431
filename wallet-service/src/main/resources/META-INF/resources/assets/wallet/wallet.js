// One wallet: balance, ways to pay and to be paid, and what came in and went out.
import { get } from "./api.js";
import { copy, fillList, say, setOptional, setShort, setText, setTime } from "./dom.js";
import { linkToExplorer } from "./explorer.js";
import { offerFaucet } from "./faucet.js";
import { historyOf } from "./history.js";
import { requested, show } from "./money.js";
import { FAUCET, labelOf, showParty } from "./names.js";
import { status, symbol } from "./network.js";
import { showState } from "./states.js";
import { kindOf, showBalance } from "./wallets.js";

export async function walletView(id) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-wallet");
  const history = historyOf(parts, path);
  const refresh = async () => {
    const [wallet] = await Promise.all([get(path), history.refresh(), showWaiting(parts, id)]);
    showWallet(parts, wallet);
    return wallet;
  };
  const wallet = await refresh();
  for (const page of ["send", "receive", "payouts", "settings"]) {
    parts[page].href = `#/wallets/${encodeURIComponent(id)}/${page}`;
  }
  parts.send.hidden = wallet.watchOnly;
  parts.payouts.hidden = wallet.watchOnly;
  offerFaucet(parts.faucet, parts.trouble, () => wallet);
  setShort(parts.address, wallet.address);
  linkToExplorer(parts.explorer, `/address/${wallet.address}`, [wallet.address]);
  return { root: parts.root, refresh, poll: history.poll };
}

function showWallet(parts, wallet) {
  setText(parts.label, labelOf(wallet));
  setOptional(parts.kind, kindOf(wallet));
  showBalance(parts, wallet);
  parts.faucet.hidden = !status().faucetAddress || wallet.id === FAUCET;
  // The first step for an empty wallet is to get coins.
  const needsCoins = !parts.faucet.hidden && wallet.balance === 0;
  parts.faucet.classList.toggle("secondary", !needsCoins);
  parts.send.classList.toggle("secondary", needsCoins);
  parts.accountsSection.hidden = wallet.accounts.length < 2;
  if (wallet.accounts.length > 1) {
    fillList(parts.accounts, wallet.accounts, (account) => account.index, () => copy("item-account"), fillAccount);
  }
}

function fillAccount(parts, account) {
  setText(parts.label, account.label ?? say("accountNumber", account.index));
  setShort(parts.address, account.address);
  if (account.balance === undefined) {
    setText(parts.balance, "");
  } else {
    show(parts.balance, account.balance, symbol());
  }
}

async function showWaiting(parts, id) {
  const { approvals } = await get("/approvals?state=awaiting-approval");
  const waiting = approvals.filter((approval) => approval.walletId === id);
  parts.waitingSection.hidden = waiting.length === 0;
  fillList(parts.waiting, waiting, (approval) => approval.id, () => copy("item-transfer"), (item, approval) => {
    item.link.href = "#/approvals";
    showParty(item.to, approval.transfer.recipient, "toWhom");
    show(item.amount, requested(approval.transfer), symbol());
    showState(item.state, { state: approval.state });
    setTime(item.time, approval.createdAtMillis);
    setOptional(item.memo, approval.transfer.memo);
  });
}
