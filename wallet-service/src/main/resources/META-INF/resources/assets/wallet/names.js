// Names for addresses: contacts, own wallets, the faucet and nodes, in this order. There may be millions of wallets, so a
// view begins with the first ones and asks for the others that it needs.
import { isAddress } from "./address.js";
import { get, query } from "./api.js";
import { defused, say, setText, shortened } from "./dom.js";
import { groupBy } from "./groups.js";
import { status } from "./network.js";

export const FAUCET = "faucet";
const FIRST_WALLETS = 100;

/** One request asks for this many names or addresses, or fewer if its URL would become too long. */
const MAX_ASKED = 100;
const MAX_QUERY_CHARACTERS = 3000;
const MAX_NAME_CHARACTERS = 255;
const OF_ACCOUNT = " · ";

let contacts = [];
let wallets = new Map();
let knowsAll = true;
let asked = new Set();
let byAddress = new Map();
let byName = new Map();
let isDeciding = false;

export async function loadNames() {
  const [book, first] = await Promise.all([get("/contacts"), get(`/wallets?limit=${FIRST_WALLETS}`)]);
  [contacts, wallets, knowsAll, asked] = [book.contacts, new Map(), !first.next, new Set()];
  remember(first.wallets);
  return { contacts };
}

/** A decision must not rest on a confirmation that has ended since the view began. */
export async function reloadContacts() {
  contacts = (await get("/contacts")).contacts;
  remember([]);
}

function remember(found) {
  found.filter((wallet) => wallet.id !== FAUCET).forEach((wallet) => wallets.set(wallet.id, wallet));
  const own = [...wallets.values()];
  const entries = [
    ...contacts.map(({ name, address, confirmed }) => ({ name, address, confirmed })),
    ...own.flatMap(accountsOf),
    ...own.map(({ reference, address }) => ({ name: reference, address })),
    { name: say("faucet"), address: status().faucetAddress, ofNetwork: true },
    ...status().nodes.map((node) => ({ name: node.name, address: node.miner, ofNetwork: true })),
  ].filter(({ name, address }) => name && address);
  byAddress = groupBy(entries, (entry) => entry.address);
  byName = groupBy(entries, (entry) => folded(entry.name));
}

function accountsOf(wallet) {
  return wallet.accounts.map(({ index, label, address }) => ({
    name: label || index > 0 ? wallet.label + OF_ACCOUNT + (label ?? say("accountNumber", index)) : wallet.label,
    reference: wallet.reference,
    erased: isErased(wallet),
    address,
  }));
}

/** Gets something from the API, and learns the names of the addresses in it. */
export async function getNamed(path) {
  const answer = await get(path);
  await learnNames(answer);
  return answer;
}

/** Learns the names of all addresses in some data. */
export async function learnNames(data) {
  const addresses = knowsAll || !status().network ? [] : Array.from(JSON.stringify(data).matchAll(/"([a-z]+1p\w{58})"/g), (found) => found[1]);
  await lookUp("addresses", addresses.filter((address) => !byAddress.has(address) && isAddress(address, prefixOf(address))));
}

/** Learns all wallets that these texts can mean. `resolve` can rule out a second one only afterwards. */
export async function learnTexts(texts) {
  const wanted = texts.map((text) => text.trim()).filter((text) => text.length <= MAX_NAME_CHARACTERS && /^\P{Cc}+$/u.test(text));
  const kinds = groupBy(wanted, (text) => (isAddress(text, prefixOf(text)) ? "addresses" : "names"));
  const { addresses = [], names = [] } = Object.fromEntries(kinds);
  await learnNames(addresses.slice(0, MAX_ASKED));
  await lookUp("names", names.flatMap((name) => [name, name.normalize("NFKC"), name.normalize("NFD"), name.split(OF_ACCOUNT)[0]]));
}

/** Learns some wallets whose label or reference begins with a text. */
export async function learnPrefix(text, limit) {
  if (!knowsAll && text) {
    remember((await get(`/wallets${query({ q: text, limit })}`)).wallets);
  }
}

async function lookUp(parameter, values) {
  const open = knowsAll ? [] : [...new Set(values)].filter((value) => value && !asked.has(value));
  const found = [];
  for (let at = 0; at < open.length; ) {
    const batch = [];
    while (at < open.length && batch.length < MAX_ASKED && (batch.length === 0 || fits(batch, open[at]))) {
      batch.push(open[at++]);
    }
    found.push(...(await get(`/names${query({ [parameter]: batch.join("\n") })}`)).wallets);
  }
  open.forEach((value) => asked.add(value));
  if (found.length > 0) {
    remember(found);
  }
}

function fits(batch, value) {
  return query({ all: [...batch, value].join("\n") }).length <= MAX_QUERY_CHARACTERS;
}

function folded(name) {
  return name.replace(/\p{Default_Ignorable_Code_Point}/gu, "").normalize("NFKC").replace(/\s+/g, " ").trim().toLowerCase();
}

function prefixOf(text) {
  return status().network?.addressPrefix ?? text.toLowerCase().split("1")[0];
}

/** Each address of a contact or an own wallet once, with its name and its wallet's reference. */
export function namedAddresses() {
  return Array.from(byAddress.values(), ([first]) => first).filter((entry) => !entry.ofNetwork && !entry.erased);
}

export function contactOf(name) {
  return contacts.find((contact) => contact.name === name);
}

export function isName(text) {
  return byName.has(folded(text));
}

export function nameOf(address) {
  const entries = byAddress.get(address.toLowerCase());
  return entries ? (isDeciding ? nameToTrust(entries) : entries[0].name) : null;
}

/** Does something with the names that an approver may rely on. The requester of a payment can have given the others. */
export function whileDeciding(work) {
  isDeciding = true;
  try {
    return work();
  } finally {
    isDeciding = false;
  }
}

function nameToTrust(entries) {
  return entries.find((entry) => entry.confirmed)?.name ?? say("partyUnconfirmed", defused(entries[0].name));
}

/** An erasure gives a wallet this label. */
export function isErased(wallet) {
  return wallet.label === `erased-${wallet.id}`;
}

export function labelOf(wallet) {
  return wallet.id === FAUCET ? say("faucet") : wallet.label;
}

/** The label with the reference, which tells wallets of the same label apart. */
export function titleOf(wallet) {
  return wallet.reference && wallet.reference !== wallet.label ? `${wallet.label} (${wallet.reference})` : labelOf(wallet);
}

/** Returns a function that gives the title of a wallet by its id, and asks for each wallet once. */
export function titlesOf() {
  const titles = new Map();
  return async (id) => {
    if (!titles.has(id)) {
      // A watch-only wallet is deleted when another wallet takes over its accounts.
      const gone = (failure) => (failure.code === "unknown-wallet" ? id : Promise.reject(failure));
      titles.set(id, wallets.has(id) ? titleOf(wallets.get(id)) : await get(`/wallets/${encodeURIComponent(id)}`).then(titleOf, gone));
    }
    return titles.get(id);
  };
}

/** The name or the short form of an address. */
export function partyOf(address) {
  return nameOf(address) ?? shortened(address);
}

/** Shows a party, optionally inside the text with the given key. */
export function showParty(element, address, key) {
  element.title = address;
  setText(element, key ? say(key, partyOf(address)) : partyOf(address));
}

/** The { address } that a text means, or the key of its { problem }. An ambiguous name is never guessed. */
export function resolve(text) {
  const wanted = text.trim();
  if (isAddress(wanted, prefixOf(wanted))) {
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
