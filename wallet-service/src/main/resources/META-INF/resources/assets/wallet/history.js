// A wallet's entries, with what is still open above them. Two more tabs list what it has received and requested.
import { Problem, explain, get, query } from "./api.js";
import { copy, fillList, say, setOptional, setText } from "./dom.js";
import { clicks } from "./forms.js";
import { causesOf } from "./history-causes.js";
import { fillEntry, fillReceived, fillTransfer } from "./history-rows.js";
import { searchOf } from "./history-search.js";
import { incomingOf } from "./incoming.js";
import { sentence } from "./money.js";
import { learnNames } from "./names.js";
import { everything, status, symbol } from "./network.js";

const PAGE = 20;

/** Most that every list of the API gives at once. */
const MOST_AT_ONCE = 100;
const NONE = { items: [], more: false };
const RECEIVED_STATES = ["mined", "final", "orphaned"];

/** The rest of the wallet's view works after these refusals. */
const WITHOUT_ENTRIES = ["books-behind", "history-missing"];
const FILLS = { entries: fillEntry, received: fillReceived, transfers: fillTransfer };

/** The history in a wallet's view. Returns the view's `refresh` and `poll` for it. */
export function historyOf(parts, path) {
  const loadIncoming = incomingOf(path);
  const explainEntries = causesOf(path);
  const history = { most: PAGE };
  const chosen = () => parts.choice.elements.list.value;
  const refresh = async () => {
    const [filter, list] = [search.filter(), chosen()];
    // Older rows are reloaded too, because a reorganisation can change them.
    const [lists, scan, incoming] = await Promise.all([
      status().network ? readLists(path, list, filter, history.most) : { open: NONE, page: NONE },
      status().network ? get("/received/search") : {},
      loadIncoming(),
    ]);
    if (list === "entries") {
      lists.page = { ...lists.page, items: await explainEntries(lists.page.items) };
    }
    await learnNames([lists, incoming]);
    // A slow answer must not replace the results of a later search.
    if (filter === search.filter() && list === chosen()) {
      Object.assign(history, lists, { list, filter, scan, incoming });
    }
    if (history.scan) {
      showHistory(parts, path, history);
    }
  };
  const poll = async () => {
    history.incoming = await loadIncoming();
    await learnNames(history.incoming);
    showHistory(parts, path, history);
  };
  const begin = () => {
    history.most = PAGE;
    return refresh();
  };
  const search = searchOf(parts, path, begin);
  clicks(parts.more, parts.trouble, () => {
    history.most += PAGE;
    return refresh();
  });
  parts.choice.addEventListener("change", () => {
    parts.stateField.hidden = chosen() === "entries";
    begin().catch((failure) => explain(parts.trouble, failure));
  });
  // No event announces an entry that is not final, or the end of the reading.
  const awaitsEntries = () =>
    history.page.failure?.code === "books-behind" ||
    history.open.items.some(({ state }) => state === "mined") ||
    history.incoming.payments.some((payment) => payment.missingSince);
  return { refresh, poll: () => (history.scan.running || awaitsEntries() ? refresh() : poll()) };
}

async function readLists(path, list, filter, most) {
  const { state, asset, ...common } = filter ?? {};
  const ofPayments = { ...common, state, asset: asset === "coin" ? "" : (asset ?? everything()) };
  const ofTransfers = { ...ofPayments, time: common.from || common.to ? "block" : "" };
  if (list === "received") {
    const exists = !state || RECEIVED_STATES.includes(state);
    return { open: NONE, page: exists ? await read(path, list, ofPayments, most) : NONE };
  }
  if (list === "transfers") {
    return { open: NONE, page: state === "orphaned" ? NONE : await read(path, list, ofTransfers, most) };
  }
  // The open transfers come first, so that one which becomes final meanwhile is in either list.
  const open = await read(path, "transfers", { ...ofTransfers, state: "open" }, most);
  const page = await read(path, list, { ...common, asset: asset === "coin" ? symbol() : asset }, most).catch((failure) =>
    failure instanceof Problem && WITHOUT_ENTRIES.includes(failure.code) ? { ...NONE, failure } : Promise.reject(failure),
  );
  return { open, page };
}

/** The newest of a list, by pages. */
async function read(path, list, parameters, most) {
  const cursor = list === "entries" ? "after" : "before";
  const items = [];
  let next;
  do {
    const page = await get(`${path}/${list}${query({ ...parameters, limit: Math.min(most - items.length, MOST_AT_ONCE), [cursor]: next })}`);
    items.push(...page[list]);
    next = page.next;
  } while (next && items.length < most);
  return { items, more: Boolean(next) };
}

function showHistory(parts, path, history) {
  const { list, open, page, filter } = history;
  const listed = new Set(page.items.flatMap(({ id, transactionId, transferId }) => [id, transactionId, transferId]));
  const pending = history.incoming.payments.filter(({ id }) => !listed.has(id));
  showProgress(parts, history, pending);
  const rows = (name, items) => items.map((item) => ({ key: `${name} ${item.id}`, item, fill: FILLS[name] }));
  const all = [
    ...rows("received", list === "transfers" || filter ? [] : pending),
    ...rows("transfers", open.items.filter(({ id }) => !listed.has(id))),
    ...rows(list, page.items),
  ];
  fillList(parts.history, all, (row) => row.key, () => copy("item-transfer"), (item, row) => row.fill(item, row.item, path));
  parts.empty.hidden = !page.failure && (all.length > 0 || !status().network);
  if (page.failure?.code === "history-missing") {
    explain(parts.empty, page.failure);
  } else {
    setText(parts.empty, say(page.failure ? "historyBehind" : filter ? "noMatches" : "historyEmpty"));
  }
  parts.more.hidden = !(open.more || page.more);
}

function showProgress(parts, { scan, incoming }, pending) {
  const { running, nextHeight, endHeight, incompleteUpToHeight: gap } = scan;
  const searched = Math.max(0, nextHeight - 1).toLocaleString("en");
  const progress = running ? say("searching", searched, endHeight?.toLocaleString("en") ?? "…") : "";
  setOptional(parts.searching, gap ? say("searchIncomplete", gap.toLocaleString("en")) : progress);
  const sum = pending.reduce((total, payment) => total + BigInt(payment.amount), 0n);
  setOptional(parts.incoming, sum ? say(incoming.complete ? "incoming" : "incomingAtLeast", sentence(sum, symbol())) : "");
}
