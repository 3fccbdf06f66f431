// What a wallet paid and received, as one list by time, or one of the two.
import { get } from "./api.js";
import { copy, fillList, once, say, setOptional, setText, setTime } from "./dom.js";
import { linkReceived, linkTransfer } from "./explorer.js";
import { incomingOf } from "./incoming.js";
import { sentence, show } from "./money.js";
import { showParty } from "./names.js";
import { status, symbol } from "./network.js";
import { showReceivedState, showState } from "./states.js";

const PAGE = 20;

/** Most that the API gives at once. */
const MOST_AT_ONCE = 1000;

const NONE = { items: [], more: false };

/** The payments in a wallet's view. Returns the view's `refresh` and `poll` for them. */
export function historyOf(parts, path) {
  const loadIncoming = incomingOf(path);
  const history = { most: PAGE };
  const refresh = async () => {
    // Older payments are reloaded too, because a reorganisation can change them.
    [history.sent, history.received, history.search, history.incoming] = await Promise.all([
      status().network ? read(path, "transfers", history.most) : NONE,
      status().network ? read(path, "received", history.most) : NONE,
      status().network ? get("/received/search") : {},
      loadIncoming(),
    ]);
    showHistory(parts, path, history);
  };
  const poll = async () => {
    history.incoming = await loadIncoming();
    showHistory(parts, path, history);
  };
  parts.more.addEventListener("click", () => {
    history.most += PAGE;
    once(parts.more, refresh);
  });
  parts.choice.addEventListener("change", () => showHistory(parts, path, history));
  return { refresh, poll: () => (history.search.running ? refresh() : poll()) };
}

function showHistory(parts, path, history) {
  const wanted = parts.choice.elements.direction.value;
  const sent = wanted === "received" ? NONE : history.sent;
  const received = wanted === "sent" ? NONE : history.received;
  const known = new Set(history.received.items.map((payment) => payment.id));
  const pending = history.incoming.payments.filter((payment) => !known.has(payment.id));
  showProgress(parts, history, pending);
  const entryOf = (payment) => ({ key: `in ${payment.id}`, at: payment.atMillis ?? Number.MAX_VALUE, payment });
  const all = [
    ...sent.items.map((transfer) => ({ key: `out ${transfer.id}`, at: transfer.createdAtMillis, transfer })),
    ...(wanted === "sent" ? [] : [...pending, ...received.items]).map(entryOf),
  ].sort((a, b) => b.at - a.at);
  const make = () => copy("item-transfer");
  fillList(parts.history, all.slice(0, history.most), (entry) => entry.key, make, (item, entry) =>
    entry.transfer ? fillTransfer(item, entry.transfer) : fillReceived(item, entry.payment, path),
  );
  parts.empty.hidden = all.length > 0 || !status().network;
  parts.more.hidden = !(sent.more || received.more || all.length > history.most);
}

function showProgress(parts, { search, incoming }, pending) {
  const { running, nextHeight, endHeight } = search;
  const searched = Math.max(0, nextHeight - 1).toLocaleString("en");
  setOptional(parts.searching, running ? say("searching", searched, endHeight?.toLocaleString("en") ?? "…") : "");
  const sum = pending.reduce((total, payment) => total + BigInt(payment.amount), 0n);
  setOptional(parts.incoming, sum ? say(incoming.complete ? "incoming" : "incomingAtLeast", sentence(sum, symbol())) : "");
}

/** The newest of a kind, by pages. */
async function read(path, kind, most) {
  const items = [];
  let next = "";
  do {
    const size = Math.min(most - items.length, MOST_AT_ONCE);
    const page = await get(`${path}/${kind}?limit=${size}${next && `&before=${encodeURIComponent(next)}`}`);
    items.push(...page[kind]);
    next = page.next ?? "";
  } while (next && items.length < most);
  return { items, more: Boolean(next) };
}

function fillTransfer(parts, transfer) {
  parts.link.href = `#/transfers/${encodeURIComponent(transfer.id)}`;
  if (transfer.kind === "payment") {
    showParty(parts.to, transfer.recipient, "toWhom");
  } else {
    setText(parts.to, say("gapFiller"));
  }
  show(parts.amount, -BigInt(transfer.amount), symbol());
  showState(parts.state, transfer);
  parts.amount.classList.toggle("gone", ["failed", "replaced", "expired"].includes(transfer.state));
  linkTransfer(parts.explorer, transfer);
  setTime(parts.time, transfer.createdAtMillis);
  setOptional(parts.memo, transfer.memo);
}

function fillReceived(parts, payment, path) {
  parts.link.href = `#${path}/received/${encodeURIComponent(payment.id)}`;
  if (payment.sender) {
    showParty(parts.to, payment.sender, "fromWhom");
  } else {
    setText(parts.to, say("reward"));
  }
  show(parts.amount, payment.amount, symbol(), "+");
  parts.amount.classList.toggle("in", ["mined", "final"].includes(payment.state));
  parts.amount.classList.toggle("gone", payment.state === "orphaned");
  showReceivedState(parts.state, payment);
  linkReceived(parts.explorer, payment);
  if (payment.atMillis !== undefined) {
    setTime(parts.time, payment.atMillis);
  }
  setOptional(parts.memo, payment.memo);
}
