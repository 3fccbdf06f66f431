// The sales of a day, and its totals for closing the till.
import { explain, get, query } from "../wallet/api.js";
import { ZONE } from "../wallet/days.js";
import { copy, fillList, say, setOptional, setText, timeText } from "../wallet/dom.js";
import { exact, grouped, show } from "../wallet/money.js";
import { timeOfDay } from "../card/texts.js";

const PAGE = 30;
const TOTALS = ["spent", "refunded", "earned", "takenBack"];
const DAY_BEGINS = "rensa.till-day-begins";

/** Totals that are usually 0, with the keys of their texts. */
const RARE_TOTALS = { kept: "tillTotalKept", owed: "tillTotalOwed", promised: "tillTotalPromised" };

/** Returns `refresh()`. */
export function dayOf(parts, counter) {
  let chosenDay = "";
  let pages = 1;
  let asked = 0;
  const refresh = async () => {
    const question = ++asked;
    try {
      const day = await load(counter.asset(), chosenDay, parts.hour.value, pages);
      if (question === asked) {
        parts.dayError.replaceChildren();
        showDay(parts, day, chosenDay, counter);
      }
    } catch (failure) {
      if (failure.status === 401) {
        counter.signedOut(failure);
      } else if (question === asked && failure.code) {
        explain(parts.dayError, failure);
      } else if (question === asked) {
        setText(parts.dayError, say("tillDayStale"));
      }
    }
  };
  parts.day.addEventListener("input", () => {
    // An empty choice follows the wallet's day over midnight.
    chosenDay = parts.day.value === parts.day.max ? "" : parts.day.value;
    pages = 1;
    refresh();
  });
  parts.hour.append(...Array.from({ length: 24 }, (_, hour) => new Option("", hour || "")));
  nameHours(parts.hour, 0);
  parts.hour.value = localStorage.getItem(DAY_BEGINS) ?? "";
  parts.hour.addEventListener("change", () => {
    localStorage.setItem(DAY_BEGINS, parts.hour.value);
    pages = 1;
    refresh();
  });
  parts.more.addEventListener("click", () => {
    pages++;
    refresh();
  });
  return refresh;
}

async function load({ asset }, day, dayBegins, pages) {
  const common = { asset, dayBegins, zone: ZONE, limit: PAGE };
  const first = await get(`/sales${query({ ...common, day })}`);
  for (let page = 1; page < pages && first.next; page++) {
    const { sales, next } = await get(`/sales${query({ ...common, day: first.day, before: first.next })}`);
    Object.assign(first, { sales: [...first.sales, ...sales], next });
  }
  return first;
}

/** A day begins at a whole hour of the asset, which is half past in some zones. */
function nameHours(select, minutes) {
  [...select.options].forEach((option, hour) => setText(option, say("tillFromHour", hour, String(minutes).padStart(2, "0"))));
}

function showDay(parts, page, chosenDay, counter) {
  const { day, symbol, totals, sales, next } = page;
  explainTotals(parts, page);
  nameHours(parts.hour, new Date(page.fromMillis).getMinutes());
  setText(parts.dayTitle, say(chosenDay ? "tillEarlierDay" : "tillToday"));
  if (!chosenDay) {
    parts.day.max = day;
  }
  if (document.activeElement !== parts.day) {
    parts.day.value = day;
  }
  show(parts.net, exact(totals.net.quantity), symbol);
  setText(parts.count, say("tillSales", totals.sales));
  setOptional(parts.pending, totals.pending > 0 ? say("tillSalesPending", totals.pending) : "");
  TOTALS.forEach((name) => setText(parts[name], grouped(exact(totals[name].quantity))));
  for (const [name, text] of Object.entries(RARE_TOTALS)) {
    const amount = exact(totals[name]?.quantity ?? 0);
    setOptional(parts[name], amount > 0n && say(text, grouped(amount)));
  }
  parts.empty.hidden = sales.length > 0;
  parts.more.hidden = !next;
  const make = () => {
    const item = copy("till-sale");
    item.undo.addEventListener("click", () => counter.undo(item.sale));
    return item;
  };
  fillList(parts.sales, sales, (sale) => sale.order, make, fillSale);
}

/** Says what the day covers, and why its totals may not be what the cashier expects. */
function explainTotals(parts, { fromMillis, untilMillis, totals, sales, recovering }) {
  setOptional(parts.zone, say("tillDaySpan", timeText(fromMillis), timeText(untilMillis), ZONE));
  parts.recovering.hidden = !recovering;
  const listed = sales.flatMap((sale) => (sale.cancelled ? [] : sale.refunds)).filter(({ state }) => state === "final");
  parts.otherRefunds.hidden = totals.refunds <= listed.length;
}

function fillSale(item, sale) {
  item.sale = sale;
  const [spent, earned] = [exact(sale.spent.quantity), exact(sale.earned.quantity)];
  const [state, tone] = stateOf(sale);
  setText(item.time, timeOfDay(sale.atMillis));
  setText(item.order, sale.order);
  setOptional(item.spent, spent > 0n ? grouped(spent) : "");
  setOptional(item.earned, earned > 0n && sale.earnState !== "failed" ? `+${grouped(earned)}` : "");
  setOptional(item.state, state);
  item.state.className = `chip ${tone ?? ""}`;
  const isVoid = Boolean(sale.undone || sale.cancelled || sale.state === "failed");
  item.root.classList.toggle("void", isVoid);
  item.undo.hidden = isVoid || isRefunding(sale) || (sale.state === "final" && Boolean(sale.recovering));
  item.undo.setAttribute("aria-label", `${item.undo.textContent}: ${sale.order}`);
}

function stateOf(sale) {
  const refunded = exact(sale.refunded.quantity);
  if (sale.cancelled) {
    return sale.state === "pending" ? [say("saleCancelling"), "warn"] : [say("saleCancelled")];
  }
  if (sale.state === "failed") {
    return [say("stateFailed"), "bad"];
  }
  if (sale.state !== "final" || isRefunding(sale)) {
    return [say("salePending"), "warn"];
  }
  if (exact(sale.owed?.quantity ?? 0) > 0n) {
    return [say("saleOwes", grouped(exact(sale.owed.quantity))), "warn"];
  }
  if (sale.undone) {
    return [say("saleUndone")];
  }
  if (refunded > 0n) {
    return [say("saleReturned", grouped(refunded))];
  }
  if (sale.earnState === "pending") {
    return [say("saleEarnsLater"), "warn"];
  }
  return sale.earnState === "failed" ? [say("saleNotEarned"), "bad"] : [""];
}

function isRefunding(sale) {
  return sale.refunds.some(({ state }) => state === "pending");
}
