// What a wallet paid and received, as one list by time. A payout is one row, unless a search looks for its lines.
import { get, query } from "./api.js";
import { copy, fillList, say, setOptional, setText } from "./dom.js";
import { clicks } from "./forms.js";
import { fillPayout, fillReceived, fillTransfer, timeOfSent } from "./history-rows.js";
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

/** The payments in a wallet's view. Returns the view's `refresh` and `poll` for them. */
export function historyOf(parts, path) {
  const loadIncoming = incomingOf(path);
  const history = { most: PAGE };
  const refresh = async () => {
    const filter = search.filter();
    // Older payments are reloaded too, because a reorganisation can change them.
    const [lists, scan, incoming] = await Promise.all([
      readLists(path, filter, history.most),
      status().network ? get("/received/search") : {},
      loadIncoming(),
    ]);
    await learnNames([lists, incoming]);
    // A slow answer must not replace the results of a later search.
    if (filter === search.filter()) {
      Object.assign(history, lists, { filter, scan, incoming });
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
  const search = searchOf(parts, path, () => {
    history.most = PAGE;
    return refresh();
  });
  clicks(parts.more, parts.trouble, () => {
    history.most += PAGE;
    return refresh();
  });
  parts.choice.addEventListener("change", () => showHistory(parts, path, history));
  return { refresh, poll: () => (history.scan.running ? refresh() : poll()) };
}

async function readLists(path, filter, most) {
  const all = { ...filter, asset: filter?.asset === "coin" ? "" : (filter?.asset ?? everything()) };
  const list = (kind, parameters, wanted) => (wanted && status().network ? read(path, kind, parameters, most) : NONE);
  const [sent, received, payouts] = await Promise.all([
    list("transfers", { ...all, payouts: Boolean(filter), time: all.from || all.to ? "block" : "" }, all.state !== "orphaned"),
    list("received", all, !all.state || RECEIVED_STATES.includes(all.state)),
    list("payouts", { asset: all.asset }, !filter),
  ]);
  return { sent, received, payouts };
}

/** The newest of a kind, by pages. */
async function read(path, kind, parameters, most) {
  const items = [];
  let before;
  do {
    const page = await get(`${path}/${kind}${query({ ...parameters, limit: Math.min(most - items.length, MOST_AT_ONCE), before })}`);
    items.push(...page[kind]);
    before = page.next;
  } while (before && items.length < most);
  return { items, more: Boolean(before) };
}

function showHistory(parts, path, history) {
  const wanted = parts.choice.elements.direction.value;
  const [sent, payouts] = wanted === "received" ? [NONE, NONE] : [history.sent, history.payouts];
  const received = wanted === "sent" ? NONE : history.received;
  const known = new Set(history.received.items.map((payment) => payment.id));
  const pending = history.incoming.payments.filter((payment) => !known.has(payment.id));
  showProgress(parts, history, pending);
  const rows = (name, items, fill) => items.map((item) => ({ key: `${name} ${item.id}`, item, fill }));
  const out = [...rows("out", sent.items, fillTransfer), ...rows("payout", payouts.items, fillPayout)];
  const all = [
    ...rows("in", wanted === "sent" || history.filter ? [] : pending, fillReceived),
    ...merge(out.sort((a, b) => timeOfSent(b.item) - timeOfSent(a.item)), rows("in", received.items, fillReceived)),
  ];
  fillList(parts.history, all.slice(0, history.most), (row) => row.key, () => copy("item-transfer"), (item, row) =>
    row.fill(item, row.item, path),
  );
  parts.empty.hidden = all.length > 0 || !status().network;
  setText(parts.empty, say(history.filter ? "noMatches" : "historyEmpty"));
  parts.more.hidden = !(sent.more || received.more || payouts.more || all.length > history.most);
}

function merge(sent, received) {
  const rows = [];
  while (sent.length > 0 && received.length > 0) {
    rows.push(isLater(sent[0].item, received[0].item) ? sent.shift() : received.shift());
  }
  return [...rows, ...sent, ...received];
}

/** Requests carry the wallet's time and blocks the ledger's. Where a lab has moved the latter ahead, heights decide. */
function isLater(sent, received) {
  const isAhead = received.atMillis > status().timeMillis + 60_000;
  return isAhead && sent.height !== undefined ? sent.height >= received.height : timeOfSent(sent) >= received.atMillis;
}

function showProgress(parts, { scan, incoming }, pending) {
  const { running, nextHeight, endHeight, incompleteUpToHeight: gap } = scan;
  const searched = Math.max(0, nextHeight - 1).toLocaleString("en");
  const progress = running ? say("searching", searched, endHeight?.toLocaleString("en") ?? "…") : "";
  setOptional(parts.searching, gap ? say("searchIncomplete", gap.toLocaleString("en")) : progress);
  const sum = pending.reduce((total, payment) => total + BigInt(payment.amount), 0n);
  setOptional(parts.incoming, sum ? say(incoming.complete ? "incoming" : "incomingAtLeast", sentence(sum, symbol())) : "");
}
