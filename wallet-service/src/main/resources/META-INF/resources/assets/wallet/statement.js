// A wallet's books: the statement of a period, its CSV, and the balance at a date. Days are those of the browser's zone.
import { explain, get, query, saveAnswer } from "./api.js";
import { choicesOf, loadAssets, loadHoldings } from "./asset/catalog.js";
import { ZONE, dayText, offerMonths, today } from "./days.js";
import { copy, fillList, say, setOptional, setText, setTime } from "./dom.js";
import { kindOf, netOf } from "./entries.js";
import { clicks, submits } from "./forms.js";
import { exact, sentence, show } from "./money.js";
import { getNamed, labelOf, partyOf } from "./names.js";
import { symbol } from "./network.js";

const PAGE = 100;

export async function statementView(id) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-statement");
  await fillForms(parts, path);
  const period = () => ({ asset: parts.asset.value, from: parts.from.value, to: parts.to.value, zone: ZONE });
  let shown;
  const load = () => {
    parts.error.replaceChildren();
    parts.result.hidden = true;
    // The latest choice replaces one that is still loading.
    if (shown) {
      shown.replaced = true;
    }
    shown = { period: period(), rows: [] };
    showPage(parts, path, shown).catch((failure) => explain(parts.error, failure));
  };
  parts.form.addEventListener("submit", (event) => {
    event.preventDefault();
    load();
  });
  clicks(parts.more, parts.error, () => showPage(parts, path, shown));
  clicks(parts.csv, parts.error, () => saveAnswer(`${path}/statement.csv${query(period())}`));
  submits(parts.dated, parts.datedError, () => showBalance(parts, path));
  parts.asset.addEventListener("change", () => {
    parts.balance.hidden = true;
    load();
  });
  load();
  return { root: parts.root };
}

async function fillForms(parts, path) {
  const [wallet, holdings, { assets }] = await Promise.all([get(path), loadHoldings(path), loadAssets()]);
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  setText(parts.zone, say("zoneIs", ZONE));
  parts.asset.append(new Option(symbol(), ""), ...choicesOf(holdings, assets));
  parts.assetField.hidden = parts.asset.length < 2;
  parts.asset.selectedIndex = holdings.length > 0 && wallet.balance === 0 ? 1 : 0;
  offerMonths(parts, today());
  parts.at.value = today();
}

async function showPage(parts, path, shown) {
  const page = await getNamed(`${path}/statement${query({ ...shown.period, limit: PAGE, after: shown.next })}`);
  if (shown.replaced) {
    return;
  }
  shown.rows.push(...page.rows);
  shown.next = page.next;
  show(parts.opening, exact(page.opening.quantity), page.symbol);
  show(parts.closing, exact(page.closing.quantity), page.symbol);
  const [openingHeld, closingHeld] = [page.openingHeld, page.closingHeld].map((held) => exact(held?.quantity ?? 0));
  setOptional(parts.openingHeld, openingHeld > 0n && say("alsoHeld", sentence(openingHeld, page.symbol)));
  setOptional(parts.closingHeld, closingHeld > 0n && say("alsoHeld", sentence(closingHeld, page.symbol)));
  show(parts.change, exact(page.closing.quantity) + closingHeld - exact(page.opening.quantity) - openingHeld, page.symbol, "+");
  parts.unsettled.hidden = page.settled;
  fillList(parts.rows, [...shown.rows.entries()], ([at]) => at, () => copy("item-statement-row"), (item, [, row]) => {
    setTime(item.time, row.atMillis, false);
    setText(item.what, [kindOf(row), row.counterparty && partyOf(row.counterparty)].filter(Boolean).join(" · "));
    setOptional(item.memo, row.shownMemo);
    showUnlessZero(item.amount, netOf(row));
    item.amount.classList.toggle("in", netOf(row) > 0n);
    const held = exact(row.heldQuantity ?? 0);
    setOptional(item.held, held !== 0n && `${say("onHold")} ${held > 0n ? "+" : ""}${sentence(held, "")}`);
    show(item.balance, exact(row.balance.quantity), "");
  });
  parts.table.hidden = shown.rows.length === 0;
  parts.empty.hidden = shown.rows.length > 0;
  parts.more.hidden = !page.next;
  parts.result.hidden = false;
}

function showUnlessZero(cell, change) {
  if (change === 0n) {
    setText(cell, "");
  } else {
    show(cell, change, "", "+");
  }
}

async function showBalance(parts, path) {
  parts.balance.hidden = true;
  const at = parts.at.value || today();
  const balance = await get(`${path}/balance${query({ at, zone: ZONE, asset: parts.asset.value })}`);
  setText(parts.balanceDay, balance.settled ? say("endOfDay", dayText(at)) : say("soFar"));
  show(parts.balanceSum, exact(balance.quantity), balance.symbol);
  parts.balance.hidden = false;
}
