// The payments of a table, and the text that the wallet gets of them: what the reader has seen is what is paid.
import { nameOf, readTable, Unclear } from "./csv.js";
import { exactToUnits, isEither, meaningsOf, parseCoins, parseNumber, parseQuantity, sentence, unitsToExact } from "./money.js";

const MAX_MON_DIGITS = 19;
const COINS = ["coins", "coin", "コイン"];
const TOTALS = ["total", "grand total", "sum", "合計", "総計", "集計", "計"];

const NO_END = ["never", "無期限"];

/** Yen are coins only on a network whose symbol is one of these. */
const YEN = ["jpy", "yen", "円", "¥"];

/**
 * The `payments` of a text, each with its line number, and the headings of the `ignored` columns. A line that cannot be read
 * has a `problem`. A last row with the total is left out if it equals their sum.
 *
 * @param symbol of the network's coin, or of the asset
 * @param decimals of the asset; undefined for coins
 * @param issues whether the lines may have last days
 */
export function readPayments(text, symbol, isName = () => false, decimals = undefined, issues = false) {
  const written = decimals === undefined ? "coins" : "quantity";
  const { names, ignored, units, rows } = readTable(text, isName, written, issues);
  const column = names.includes(written) ? written : "amount";
  if (names.includes(written) === names.includes("amount")) {
    throw new Unclear(decimals === undefined ? "payoutColumns" : "payoutAssetColumns");
  }
  const payments = rows.map((row) => readPayment(row, column, { names, units, symbol, decimals }));
  if (payments.length < 2 || !isTotal(payments.at(-1), isName)) {
    return { payments, ignored };
  }
  const total = payments.pop();
  const sum = payments.reduce((before, { mon }) => before + (mon ?? 0n), 0n);
  if (total.mon !== sum && !payments.some(({ problem }) => problem)) {
    throw total.problem ?? new Unclear("payoutTotalWrong", total.line, sentence(sum, symbol));
  }
  return { payments, ignored };
}

function isTotal({ recipient, memo }, isName) {
  return TOTALS.includes(nameOf(recipient || memo).replaceAll(":", "")) && !(recipient && isName(recipient));
}

function readPayment({ line, cells, problem }, column, table) {
  const payment = { line, recipient: cells.recipient, memo: cells.memo ?? "", problem };
  if (problem) {
    return payment;
  }
  try {
    const read = (name) => (table.decimals === undefined ? readAmount : readQuantity)(cells[name], name, line, table);
    const has = (name) => table.names.includes(name) && cells[name];
    return { ...payment, mon: read(column), fee: has("fee") ? read("fee") : null, lastDay: has("lastDay") ? readDay(cells.lastDay, line) : undefined };
  } catch (failure) {
    if (failure instanceof Unclear) {
      return { ...payment, problem: failure };
    }
    throw failure;
  }
}

/** The mon of a cell. Its unit stands in the cell, or else in the heading (WrittenAmount). */
function readAmount(cell, column, line, { units, symbol }) {
  const [number, given] = splitUnit(cell);
  const unit = given || units.get(column) || (column === "coins" ? column : "");
  const coin = nameOf(symbol);
  const inCoins = COINS.includes(unit) || (unit !== "" && unit === coin) || (YEN.includes(unit) && YEN.includes(coin));
  if (inCoins === (unit === "" || unit === "mon")) {
    throw new Unclear("payoutUnit", line, unit, symbol);
  }
  return inCoins ? known(parseCoins(number), number, line) : wholeMon(number, line);
}

/** The amount of an asset in a cell. No unit but the asset's own symbol is certain. */
function readQuantity(cell, column, line, { units, symbol, decimals }) {
  const [number, given] = splitUnit(cell);
  const unit = given || units.get(column);
  if (unit && (unit !== nameOf(symbol) || (column === "amount" && decimals > 0))) {
    throw new Unclear("payoutAssetUnit", line, unit, symbol);
  }
  if (column === "amount") {
    return unitsToExact(known(/^\d{1,19}$/.test(number) ? number : null, number, line), decimals);
  }
  const amount = parseQuantity(number, decimals);
  if (amount === null && parseNumber(number)) {
    throw new Unclear("payoutAssetDecimals", line, number, decimals);
  }
  return known(amount, number, line);
}

/** A date such as 2027-03-31, or `never` (WrittenDay). */
function readDay(cell, line) {
  const text = nameOf(cell).replace(/[ t](0?0:00(:00)?|23:59(:59)?)$/, "");
  if (NO_END.includes(text)) {
    return "never";
  }
  const yearFirst = /^(\d{4})[-/.年](\d{1,2})[-/.月](\d{1,2})日?$/.exec(text) ?? /^(\d{4})(\d{2})(\d{2})$/.exec(text);
  const day = yearFirst ? dateOf(...yearFirst.slice(1)) : yearLast(text, line);
  if (!day) {
    throw new Unclear("payoutDayWrong", line, cell);
  }
  return day === "9999-12-31" ? "never" : day;
}

/** With points the day comes first everywhere. With other signs it depends on the country. */
function yearLast(text, line) {
  const [, first, sign, second, year] = /^(\d{1,2})([-/.])(\d{1,2})\2(\d{4})$/.exec(text) ?? [];
  const [dayFirst, monthFirst] = year ? [dateOf(year, second, first), sign !== "." && dateOf(year, first, second)] : [];
  if (dayFirst && monthFirst && dayFirst !== monthFirst) {
    throw new Unclear("payoutDayEither", line, text, monthFirst, dayFirst);
  }
  return dayFirst || monthFirst;
}

/** Null if the calendar has no such day. */
function dateOf(year, month, day) {
  const text = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  return new Date(text).toJSON()?.startsWith(text) ? text : null;
}

function splitUnit(cell) {
  const [, before = "", number = cell, after = ""] = /^([^\d.,-]*)(-?\d(?:.*\d)?)(\D*)$/.exec(nameOf(cell)) ?? [];
  return [number, (before + after).trim()];
}

/** The same payments as the wallet reads them without a doubt (RFC 4180). Lines of an asset have no fees. */
export function writePayments(lines, decimals) {
  const quoted = (text) => `"${text.replaceAll('"', '""')}"`;
  const ofCoins = decimals === undefined;
  const rows = lines.map(({ recipient, mon, memo, fee, lastDay }) =>
    ofCoins ? [quoted(recipient), mon, quoted(memo), fee ?? ""] : [quoted(recipient), exactToUnits(mon, decimals), quoted(memo), lastDay ?? ""],
  );
  return [ofCoins ? "recipient,amount,memo,fee" : "recipient,amount,memo,lastDay", ...rows, ""].join("\r\n");
}

/** Mon have no decimals, so a separator before three digits is never certain. */
function wholeMon(text, line) {
  const number = parseNumber(text);
  // Programs print whole numbers with one decimal. Two or more are a sum of money with cents.
  const digits = /^(\d+)(?:\.0)?$/.exec(number ?? "")?.[1];
  if (number && !digits) {
    throw new Unclear("payoutDecimals", line, text);
  }
  return known(digits && digits.length <= MAX_MON_DIGITS ? BigInt(digits) : null, text, line);
}

function known(mon, text, line) {
  if (mon === null && isEither(text)) {
    throw new Unclear("payoutEither", line, text, ...meaningsOf(text));
  }
  if (mon === null) {
    throw text ? new Unclear("payoutWrong", line, text) : new Unclear("payoutAmountMissing", line);
  }
  return mon;
}
