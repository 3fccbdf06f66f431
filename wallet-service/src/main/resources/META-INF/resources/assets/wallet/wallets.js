// All wallets with their balances, and the nodes that the balances come from.
import { get, post } from "./api.js";
import { copy, fillList, say, setOptional, setShort, setText } from "./dom.js";
import { offerFaucet } from "./faucet.js";
import { sentence, show } from "./money.js";
import { FAUCET, loadNames } from "./names.js";
import { status, symbol } from "./network.js";

/** Balances are asked for one wallet at a time: a page of so many is quick to answer and to read. */
const PAGE = 24;

const NODE_STATES = {
  "in-use": "nodeUsable",
  lagging: "nodeLagging",
  "other-branch": "nodeOtherBranch",
  "other-network": "nodeOtherNetwork",
  "same-node": "nodeDuplicate",
  unreachable: "nodeUnreachable",
};

export async function walletsView() {
  const parts = copy("view-wallets");
  let pages = 1;
  const refresh = () => showWallets(parts, pages);
  offerFaucet(parts.faucet, parts.error, testWallet);
  parts.more.addEventListener("click", async () => {
    pages++;
    await showWallets(parts, pages);
  });
  await refresh();
  return { root: parts.root, refresh, poll: () => showNodes(parts) };
}

/** Test coins have no value, so this wallet is created without the step of writing down its recovery phrase. */
async function testWallet() {
  const label = say("testWallet");
  const { wallets } = await loadNames();
  return wallets.find((wallet) => wallet.label === label && !wallet.watchOnly) ?? post("/wallets", { label });
}

async function showWallets(parts, pages) {
  const most = pages * PAGE;
  const own = (await get(`/wallets?limit=${most + 2}`)).wallets.filter((wallet) => wallet.id !== FAUCET);
  const balances = await Promise.all(own.slice(0, most).map((wallet) => get(`/wallets/${encodeURIComponent(wallet.id)}`)));
  const hasFaucet = Boolean(status().faucetAddress);
  parts.root.classList.toggle("first", own.length === 0);
  parts.more.hidden = own.length <= most;
  parts.trial.hidden = !hasFaucet;
  parts.empty.hidden = hasFaucet || own.length > 0;
  showNodes(parts);
  fillList(parts.list, balances, (wallet) => wallet.id, () => copy("item-wallet"), fillWallet);
}

function fillWallet(parts, wallet) {
  setText(parts.label, wallet.label);
  parts.label.href = `#/wallets/${encodeURIComponent(wallet.id)}`;
  setOptional(parts.kind, kindOf(wallet));
  setShort(parts.address, wallet.address);
  showBalance(parts, wallet);
}

/** What kind of wallet it is, if it is a special one. */
export function kindOf(wallet) {
  return wallet.watchOnly ? say("watchOnly") : "";
}

/** A wallet's or an account's balance, and what becomes of it when everything is mined. */
export function showBalance(parts, holder) {
  if (holder.balance === undefined) {
    delete parts.balance.dataset.shown;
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
