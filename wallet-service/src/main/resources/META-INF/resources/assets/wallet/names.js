// Names for addresses: contacts, own wallets, the faucet and nodes, in this order.
import { isAddress } from "./address.js";
import { get } from "./api.js";
import { say, setText, shortened } from "./dom.js";
import { status } from "./network.js";

export const FAUCET = "faucet";
const MAX_WALLETS = 1000;

let byAddress = new Map();
let byName = new Map();

export async function loadNames() {
  const [{ contacts }, { wallets }] = await Promise.all([get("/contacts"), get(`/wallets?limit=${MAX_WALLETS}`)]);
  const entries = [
    ...contacts.map(({ name, address }) => ({ name, address })),
    ...wallets.filter((wallet) => wallet.id !== FAUCET).flatMap(accountsOf),
    { name: say("faucet"), address: status().faucetAddress },
    ...status().nodes.map((node) => ({ name: node.name, address: node.miner })),
  ].filter(({ name, address }) => name && address);
  byAddress = Map.groupBy(entries, (entry) => entry.address);
  byName = Map.groupBy(entries, (entry) => folded(entry.name));
  return { contacts, wallets };
}

function accountsOf(wallet) {
  return wallet.accounts.map(({ index, label, address }) => ({
    name: label || index > 0 ? `${wallet.label} · ${label ?? say("accountNumber", index)}` : wallet.label,
    address,
  }));
}

function folded(name) {
  return name.normalize("NFKC").trim().toLowerCase();
}

/** Each known address once, with its name. */
export function namedAddresses() {
  return Array.from(byAddress.values(), ([first]) => first);
}

export function isName(text) {
  return byName.has(folded(text));
}

export function nameOf(address) {
  return byAddress.get(address.toLowerCase())?.[0].name ?? null;
}

export function labelOf(wallet) {
  return wallet.id === FAUCET ? say("faucet") : wallet.label;
}

/** Shows the name or the short form of an address, optionally inside the text with the given key. */
export function showParty(element, address, key) {
  const name = nameOf(address) ?? shortened(address);
  element.title = address;
  setText(element, key ? say(key, name) : name);
}

/** The { address } that a text means, or the key of its { problem }. An ambiguous name is never guessed. */
export function resolve(text) {
  const wanted = text.trim();
  const prefix = status().network?.addressPrefix ?? wanted.toLowerCase().split("1")[0];
  if (isAddress(wanted, prefix)) {
    return { address: wanted.toLowerCase() };
  }
  const [address, other] = new Set(byName.get(folded(wanted))?.map((entry) => entry.address));
  if (address) {
    return other ? { problem: "recipientAmbiguous" } : { address };
  }
  if (!wanted) {
    return { problem: "recipientMissing" };
  }
  return { problem: /^[a-z]+1p[a-z0-9]{4}/i.test(wanted) ? "recipientInvalid" : "recipientUnknown" };
}
