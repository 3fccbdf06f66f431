// All wallets with their balances, and the nodes that the balances come from.
import { get, post, query } from "./api.js";
import { loadHoldingList } from "./asset/catalog.js";
import { copy, fillList, say, setOptional, setShort, setText } from "./dom.js";
import { offerFaucet } from "./faucet.js";
import { clicks, whenTyped } from "./forms.js";
import { groupBy } from "./groups.js";
import { exact, sentence, show, showAll } from "./money.js";
import { FAUCET } from "./names.js";
import { status, symbol } from "./network.js";

/** Balances are asked for one wallet at a time: a page of so many is quick to answer and to read. */
const PAGE = 24;

/** With this many wallets the search appears. */
const MANY = 7;
const MAX_AMOUNTS = 3;

const NODE_STATES = {
  "in-use": "nodeUsable",
  lagging: "nodeLagging",
  "other-branch": "nodeOtherBranch",
  unproven: "nodeUnproven",
  "other-ledger": "nodeOtherLedger",
  "other-network": "nodeOtherNetwork",
  "same-node": "nodeDuplicate",
  unreachable: "nodeUnreachable",
};

export async function walletsView() {
  const parts = copy("view-wallets");
  // The cursors of the pages up to the shown one.
  const place = { q: "", cursors: [] };
  const refresh = () => showWallets(parts, place);
  const turn = (cursors) => {
    Object.assign(place, { q: parts.search.value.trim(), cursors });
    return refresh();
  };
  offerFaucet(parts.faucet, parts.error, testWallet);
  whenTyped(parts.search, () => turn([]));
  clicks(parts.next, parts.trouble, () => turn([...place.cursors, place.next]));
  clicks(parts.previous, parts.trouble, () => turn(place.cursors.slice(0, -1)));
  await refresh();
  return { root: parts.root, refresh, poll: () => showNodes(parts) };
}

/** Test coins have no value, so this wallet is created without the step of writing down its recovery words. */
async function testWallet() {
  const label = say("testWallet");
  const { wallets } = await get(`/wallets${query({ label })}`);
  return wallets.find((wallet) => !wallet.watchOnly) ?? post("/wallets", { label });
}

async function showWallets(parts, place) {
  const { q, cursors } = place;
  // One more than a page tells whether another follows, and one more is for the faucet.
  const { wallets } = await get(`/wallets${query({ q, after: cursors.at(-1), limit: PAGE + 2 })}`);
  const own = wallets.filter((wallet) => wallet.id !== FAUCET);
  const shown = await Promise.all(own.slice(0, PAGE).map(withBalances));
  if (cursors !== place.cursors) {
    return;
  }
  const isAll = !q && cursors.length === 0;
  const hasFaucet = Boolean(status().faucetAddress);
  place.next = shown.at(-1)?.id;
  parts.root.classList.toggle("first", isAll && own.length === 0);
  parts.search.hidden &&= own.length < MANY;
  parts.next.hidden = own.length <= PAGE;
  parts.previous.hidden = cursors.length === 0;
  parts.noMatches.hidden = isAll || own.length > 0;
  parts.trial.hidden = !hasFaucet || !isAll;
  parts.empty.hidden = hasFaucet || !isAll || own.length > 0;
  showNodes(parts);
  fillList(parts.list, shown, (wallet) => wallet.id, () => copy("item-wallet"), fillWallet);
}

async function withBalances({ id }) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const [wallet, { assets, complete }] = await Promise.all([get(path), loadHoldingList(path)]);
  if (complete || wallet.accounts.length === 1) {
    return { ...wallet, holdings: assets };
  }
  // The list may have an asset for one account and lack it for another, so the sums need their own questions.
  const symbols = [...new Set(assets.map(({ symbol }) => symbol))].slice(0, MAX_AMOUNTS);
  const lists = await Promise.all(symbols.map((each) => loadHoldingList(path, each)));
  return { ...wallet, holdings: lists.flatMap((list) => list.assets) };
}

function fillWallet(parts, wallet) {
  setText(parts.label, wallet.label);
  parts.label.href = `#/wallets/${encodeURIComponent(wallet.id)}`;
  setOptional(parts.kind, kindOf(wallet));
  setOptional(parts.reference, wallet.reference !== wallet.label && wallet.reference);
  setShort(parts.address, wallet.address);
  showBalance(parts, wallet);
  const amounts = Array.from(groupBy(wallet.holdings, ({ symbol }) => symbol), ([symbol, ofAccounts]) => ({
    amount: ofAccounts.reduce((sum, { quantity }) => sum + exact(quantity), 0n),
    held: ofAccounts.reduce((sum, { heldQuantity = 0 }) => sum + exact(heldQuantity), 0n),
    symbol,
    plus: "",
  }));
  showAll(parts.holdings, amounts.slice(0, MAX_AMOUNTS));
  const held = [{ held: BigInt(wallet.held ?? 0), symbol: symbol() }, ...amounts.slice(0, MAX_AMOUNTS)].filter((each) => each.held > 0n);
  setOptional(parts.held, held.length > 0 && say("alsoHeld", held.map((each) => sentence(each.held, each.symbol)).join(" + ")));
  parts.balance.hidden = hasOnlyAssets(wallet, wallet.holdings);
}

/** Such a wallet is a customer's card, and its balance of no coins would only distract. */
export function hasOnlyAssets(wallet, holdings) {
  return holdings.length > 0 && wallet.balance === 0 && wallet.pendingBalance === 0 && !wallet.held;
}

/** What kind of wallet it is, if it is a special one. */
export function kindOf(wallet) {
  return wallet.watchOnly ? say("watchOnly") : "";
}

/** A wallet's or an account's balance, and what becomes of it when everything is mined. */
export function showBalance(parts, holder) {
  if (holder.balance === undefined) {
    setText(parts.balance, say("unknownBalance"));
    parts.pending.hidden = true;
    return;
  }
  show(parts.balance, holder.balance, symbol());
  const differs = BigInt(holder.pendingBalance) !== BigInt(holder.balance);
  setOptional(parts.pending, differs ? say("pendingBalance", sentence(holder.pendingBalance, symbol())) : "");
}

function showNodes(parts) {
  const { nodes } = status();
  const usable = nodes.filter((node) => node.usable).length;
  setText(parts.nodesSummary, say("nodesUsable", usable, nodes.length));
  fillList(
    parts.nodes,
    nodes,
    (node) => node.url,
    () => copy("item-node"),
    (item, node) => {
      setText(item.name, node.name ?? node.url);
      setText(item.state, say(NODE_STATES[node.state]));
      item.state.className = `chip ${node.usable ? "good" : "bad"}`;
      setText(item.detail, node.usable ? say("nodeHeight", node.height.toLocaleString("en")) : "");
      item.state.title = node.reason ?? "";
    },
  );
}
