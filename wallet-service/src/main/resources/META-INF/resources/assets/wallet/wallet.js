// One wallet: balance, ways to pay and to be paid, and what came in and went out.
import { get } from "./api.js";
import { fillRequests, loadEnded, loadWaiting } from "./approvals.js";
import { choicesOf, loadAssets, loadHoldingList } from "./asset/catalog.js";
import { showHoldings } from "./asset/holdings.js";
import { copy, fillList, say, setOptional, setShort, setText } from "./dom.js";
import { linkToExplorer } from "./explorer.js";
import { offerFaucet } from "./faucet.js";
import { accountName } from "./forms.js";
import { historyOf } from "./history.js";
import { sentence, show } from "./money.js";
import { FAUCET, labelOf, learnNames } from "./names.js";
import { hasHolds, status, symbol } from "./network.js";
import { hasOnlyAssets, kindOf, showBalance } from "./wallets.js";

const MAX_COUNTED_ACCOUNTS = 10;

/** The page of the approvals has further and older ended requests. A request can be open for the first of these two weeks. */
const MAX_ENDED = 5;
const ENDED_MILLIS = 14 * 86_400_000;

/** The list has the requests of all wallets. */
const MAX_SEARCHED = 1000;

export async function walletView(id) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-wallet");
  const load = () => Promise.all([get(path), loadHoldingList(path), loadAssets(), showRequests(parts, id)]);
  const [wallet, holdings, { assets }] = await load();
  offerAssets(parts, holdings.assets, assets);
  showWallet(parts, wallet, holdings, assets);
  const history = historyOf(parts, path);
  await Promise.all([history.refresh(), countOffers(parts, path, wallet)]);
  const refresh = async () => {
    const [[now, held, page]] = await Promise.all([load(), history.refresh()]);
    showWallet(parts, now, held, page.assets);
    await countOffers(parts, path, now);
  };
  for (const page of ["send", "receive", "payouts", "holds", "cards", "joint", "settings", "statement"]) {
    parts[page].href = `#${path}/${page}`;
  }
  parts.held.href = `#${path}/holds/outgoing`;
  parts.payouts.hidden = parts.cards.hidden = wallet.watchOnly;
  parts.joint.hidden = wallet.watchOnly || !hasHolds();
  offerFaucet(parts.faucet, parts.trouble, () => wallet);
  setShort(parts.address, wallet.address);
  linkToExplorer(parts.explorer, `/address/${wallet.address}`, [wallet.address]);
  return { root: parts.root, refresh, poll: () => (parts.accountSearch.hidden ? history.poll() : refresh()) };
}

/** Counts the first page of each account's incoming holds. A failure leaves the count out. */
async function countOffers(parts, path, { accounts }) {
  const counted = hasHolds() ? accounts.slice(0, MAX_COUNTED_ACCOUNTS) : [];
  const pages = await Promise.all(counted.map(({ index }) => get(`${path}/holds?direction=incoming&account=${index}`))).catch(() => []);
  const open = pages.flatMap(({ holds, timeMillis }) => holds.filter((hold) => hold.deadlineMillis >= timeMillis));
  const offers = open.filter((hold) => hold.price).length;
  const hasMore = accounts.length > counted.length || pages.some(({ next }) => next);
  const text = (key, count) => (count > 0 ? say(key, `${count}${hasMore ? "+" : ""}`) : "");
  setOptional(parts.offers, `${text("offersWaiting", offers)} ${text("holdsWaiting", open.length - offers)}`.trim());
}

function offerAssets(parts, holdings, assets) {
  const select = parts.search.elements.asset;
  const choices = choicesOf(holdings, assets);
  select.append(new Option(symbol(), "coin"), ...choices);
  select.closest(".field").hidden = choices.length === 0;
}

function showWallet(parts, wallet, { assets: holdings, complete }, assets) {
  parts.incomplete.hidden = complete;
  parts.accountSearch.hidden = !wallet.searching;
  setText(parts.label, labelOf(wallet));
  setOptional(parts.kind, kindOf(wallet));
  setOptional(parts.reference, wallet.reference !== wallet.label && wallet.reference);
  showBalance(parts, wallet);
  parts.holds.hidden = !hasHolds();
  parts.held.parentElement.hidden = !wallet.held;
  setText(parts.held, wallet.held ? say("alsoHeld", sentence(wallet.held, symbol())) : "");
  showHoldings(parts, wallet, holdings, assets);
  const isCard = hasOnlyAssets(wallet, holdings);
  parts.root.classList.toggle("only-assets", isCard);
  parts.balance.hidden = isCard;
  parts.send.hidden = wallet.watchOnly || isCard;
  parts.faucet.hidden = !status().faucetAddress || wallet.id === FAUCET;
  // The first step for an empty wallet is to get coins.
  const needsCoins = !parts.faucet.hidden && wallet.balance === 0 && !isCard;
  parts.faucet.classList.toggle("secondary", !needsCoins);
  parts.send.classList.toggle("secondary", needsCoins);
  parts.accountsSection.hidden = wallet.accounts.length < 2;
  if (wallet.accounts.length > 1) {
    fillList(parts.accounts, wallet.accounts, (account) => account.index, () => copy("item-account"), fillAccount);
  }
}

function fillAccount(parts, account) {
  setText(parts.label, accountName(account));
  setShort(parts.address, account.address);
  if (account.balance === undefined) {
    setText(parts.balance, "");
  } else {
    show(parts.balance, account.balance, symbol());
  }
}

async function showRequests(parts, id) {
  const lists = await Promise.all([loadWaiting(), loadEnded(MAX_SEARCHED, status().timeMillis - ENDED_MILLIS)]);
  const [waiting, allEnded] = lists.map((list) => list.filter((approval) => approval.walletId === id));
  const ended = allEnded.filter(({ createdAtMillis }) => status().timeMillis - createdAtMillis < ENDED_MILLIS).slice(0, MAX_ENDED);
  await learnNames([waiting, ended]);
  parts.endedSection.hidden = ended.length === 0;
  fillRequests(parts.ended, ended);
  parts.waitingSection.hidden = waiting.length === 0;
  fillRequests(parts.waiting, waiting);
}
