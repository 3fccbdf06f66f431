// Days are dates such as 2027-03-31. The present is the ledger's time, which a test network can move ahead.
import { ledgerTime } from "./network.js";

const DAY_MILLIS = 86_400_000;
const language = document.documentElement.lang === "en" ? "en-GB" : document.documentElement.lang;
const withoutYear = new Intl.DateTimeFormat(language, { day: "numeric", month: "long", timeZone: "UTC" });
const withYear = new Intl.DateTimeFormat(language, { dateStyle: "long", timeZone: "UTC" });

/** The browser's time zone. */
export const ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** The ledger's day in the browser's time zone. */
export function today() {
  const now = new Date(ledgerTime());
  return dayOf(Date.UTC(now.getFullYear(), now.getMonth(), now.getDate()));
}

export function dayText(day) {
  return withYear.format(Date.parse(day));
}

/** Leaves out the year of a day in the coming eleven months. */
export function comingDayText(day) {
  return (day < plusDays(today(), 334) ? withoutYear : withYear).format(Date.parse(day));
}

export function plusDays(day, days) {
  return dayOf(Date.parse(day) + days * DAY_MILLIS);
}

/** Fills the fields `from` and `to` with the month of a day so far, and makes the buttons for this and last month work. */
export function offerMonths(parts, day) {
  const first = (of) => `${of.slice(0, 8)}01`;
  const lastEnd = plusDays(first(day), -1);
  const choose = (to) => ([parts.from.value, parts.to.value] = [first(to), to]);
  parts.thisMonth.addEventListener("click", () => choose(day));
  parts.lastMonth.addEventListener("click", () => choose(lastEnd));
  choose(day);
}

function dayOf(millis) {
  return new Date(millis).toISOString().slice(0, 10);
}
