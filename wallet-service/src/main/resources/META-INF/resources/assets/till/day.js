// The sales of a day, and its totals for closing the till.
import { explain, get, query } from "../wallet/api.js";
import { copy, fillList, say, setOptional, setText } from "../wallet/dom.js";
import { exact, grouped, show } from "../wallet/money.js";
import { timeOfDay } from "../card/texts.js";

const PAGE = 30;
const TOTALS = ["spent", "refunded", "earned", "takenBack"];

/** Returns `refresh()`. */
export function dayOf(parts, counter) {
  let chosenDay = "";
  let pages = 1;
  let asked = 0;
  const refresh = async () => {
    const question = ++asked;
    try {
      const day = await load(counter.asset(), chosenDay, pages);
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
  parts.day.addEventListener("change", () => {
    // An empty choice follows the wallet's day over midnight.
    chosenDay = parts.day.value === parts.day.max ? "" : parts.day.value;
    pages = 1;
    refresh();
  });
  parts.more.addEventListener("click", () => {
    pages++;
    refresh();
  });
  return refresh;
}

async function load({ asset }, day, pages) {
  const first = await get(`/sales${query({ asset, day, limit: PAGE })}`);
  for (let page = 1; page < pages && first.next; page++) {
    const { sales, next } = await get(`/sales${query({ asset, day: first.day, limit: PAGE, before: first.next })}`);
    Object.assign(first, { sales: [...first.sales, ...sales], next });
  }
  return first;
}

function showDay(parts, { day, symbol, totals, sales, next }, chosenDay, counter) {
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
  parts.empty.hidden = sales.length > 0;
  parts.more.hidden = !next;
  const make = () => {
    const item = copy("till-sale");
    item.undo.addEventListener("click", () => counter.undo(item.sale));
    return item;
  };
  fillList(parts.sales, sales, (sale) => sale.order, make, fillSale);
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
  item.root.classList.toggle("void", sale.undone || sale.state === "failed");
  item.undo.hidden = sale.state !== "final" || sale.undone || isOpen(sale);
  item.undo.setAttribute("aria-label", `${item.undo.textContent}: ${sale.order}`);
}

function stateOf(sale) {
  const refunded = exact(sale.refunded.quantity);
  if (sale.state === "failed") {
    return [say("stateFailed"), "bad"];
  }
  if (sale.state !== "final" || isOpen(sale)) {
    return [say("stateSubmitted"), "warn"];
  }
  if (sale.undone) {
    return [say("saleUndone")];
  }
  if (refunded > 0n) {
    return [say("saleReturned", grouped(refunded))];
  }
  return sale.earnState === "failed" ? [say("saleNotEarned"), "bad"] : [""];
}

function isOpen(sale) {
  return sale.earnState === "pending" || sale.refunds.some(({ state }) => state === "pending");
}
