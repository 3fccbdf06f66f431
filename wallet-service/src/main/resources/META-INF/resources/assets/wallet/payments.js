// The payments of a table, and the text that the wallet gets of them: what the reader has seen is what is paid.
import { nameOf, readTable, Unclear } from "./csv.js";
import { isEither, parseCoins, parseNumber, sentence } from "./money.js";

const MAX_MON_DIGITS = 19;
const COINS = ["coins", "coin", "コイン"];
const TOTALS = ["total", "grand total", "sum", "合計", "総計", "計"];

/** Yen are coins only on a network whose symbol is one of these. */
const YEN = ["jpy", "yen", "円", "¥"];

/**
 * The payments of a text, each with its line number. A line that cannot be read has a `problem`. A last row with the total
 * is left out if it equals their sum.
 *
 * @param symbol of the network's coin
 */
export function readPayments(text, symbol, isName = () => false) {
  const { separator, names, units, rows } = readTable(text, isName);
  const column = names.includes("coins") ? "coins" : "amount";
  if (names.includes("coins") === names.includes("amount")) {
    throw new Unclear("payoutColumns");
  }
  const payments = rows.map((row) => readPayment(row, column, { units, symbol, isPoint: separator === "," }));
  if (payments.length < 2 || !isTotal(payments.at(-1), isName)) {
    return payments;
  }
  const total = payments.pop();
  const sum = payments.reduce((before, { mon }) => before + (mon ?? 0n), 0n);
  if (total.mon !== sum && !payments.some(({ problem }) => problem)) {
    throw total.problem ?? new Unclear("payoutTotalWrong", total.line, sentence(sum, symbol));
  }
  return payments;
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
    const read = (name) => readAmount(cells[name], name, line, table);
    return { ...payment, mon: read(column), fee: cells.fee ? read("fee") : null };
  } catch (failure) {
    if (failure instanceof Unclear) {
      return { ...payment, problem: failure };
    }
    throw failure;
  }
}

/** The mon of a cell. Its unit stands in the cell, or else in the heading (WrittenAmount). */
function readAmount(cell, column, line, { units, symbol, isPoint }) {
  const [, before = "", number = cell, after = ""] = /^([^\d.,-]*)(-?\d(?:.*\d)?)(\D*)$/.exec(nameOf(cell)) ?? [];
  const unit = (before + after).trim() || units.get(column) || (column === "coins" ? column : "");
  const coin = nameOf(symbol);
  const inCoins = COINS.includes(unit) || (unit !== "" && unit === coin) || (YEN.includes(unit) && YEN.includes(coin));
  if (inCoins === (unit === "" || unit === "mon")) {
    throw new Unclear("payoutUnit", line, unit, symbol);
  }
  return inCoins ? known(parseCoins(number, isPoint), number, line, isPoint) : wholeMon(number, line);
}

/** The same payments as the wallet reads them without a doubt (RFC 4180). */
export function writePayments(lines) {
  const quoted = (text) => `"${text.replaceAll('"', '""')}"`;
  const rows = lines.map(({ recipient, mon, memo, fee }) => [quoted(recipient), mon, quoted(memo), fee ?? ""].join());
  return ["recipient,amount,memo,fee", ...rows, ""].join("\r\n");
}

/** Mon have no decimals, so a separator before three digits is never certain. */
function wholeMon(text, line) {
  const number = parseNumber(text, false);
  // Programs print whole numbers with one decimal. Two or more are a sum of money with cents.
  const digits = /^(\d+)(?:\.0)?$/.exec(number ?? "")?.[1];
  if (number && !digits) {
    throw new Unclear("payoutDecimals", line, text);
  }
  return known(digits && digits.length <= MAX_MON_DIGITS ? BigInt(digits) : null, text, line, false);
}

function known(mon, text, line, pointIsDecimal) {
  if (mon === null) {
    const words = isEither(text, pointIsDecimal) ? "payoutEither" : "payoutWrong";
    throw text ? new Unclear(words, line, text) : new Unclear("payoutAmountMissing", line);
  }
  return mon;
}
