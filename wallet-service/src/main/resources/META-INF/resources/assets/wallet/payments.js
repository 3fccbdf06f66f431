// The payments of a table, and the text that the wallet gets of them: what the reader has seen is what is paid.
import { readTable, Unclear } from "./csv.js";
import { isEither, parseCoins, parseNumber } from "./money.js";

const MAX_MON_DIGITS = 19;

/** The payments of a text, each with its line number. A line that cannot be read has a `problem`. */
export function readPayments(text, isName = () => false) {
  const { separator, names, rows } = readTable(text, isName);
  const inCoins = names.includes("coins");
  if (inCoins === names.includes("amount")) {
    throw new Unclear("payoutColumns");
  }
  return rows.map((row) => readPayment(row, inCoins, separator === ","));
}

function readPayment({ line, cells, problem }, inCoins, isPoint) {
  const payment = { line, recipient: cells.recipient, memo: cells.memo ?? "", problem };
  if (problem) {
    return payment;
  }
  try {
    const mon = inCoins ? known(parseCoins(cells.coins, isPoint), cells.coins, line, isPoint) : wholeMon(cells.amount, line);
    return { ...payment, mon, fee: cells.fee ? wholeMon(cells.fee, line) : null };
  } catch (failure) {
    if (failure instanceof Unclear) {
      return { ...payment, problem: failure };
    }
    throw failure;
  }
}

/** The same payments as the wallet reads them without a doubt (RFC 4180). */
export function writePayments(lines) {
  const quoted = (text) => `"${text.replaceAll('"', '""')}"`;
  const rows = lines.map(({ recipient, mon, memo, fee }) => [quoted(recipient), mon, quoted(memo), fee ?? ""].join());
  return ["recipient,amount,memo,fee", ...rows, ""].join("\r\n");
}

/** Mon have no decimals, so a separator before three digits is never certain. */
function wholeMon(text, line) {
  const digits = /^(\d+)(?:\.0+)?$/.exec(parseNumber(text, false) ?? "")?.[1];
  return known(digits && digits.length <= MAX_MON_DIGITS ? BigInt(digits) : null, text, line, false);
}

function known(mon, text, line, pointIsDecimal) {
  if (mon === null) {
    const words = isEither(text, pointIsDecimal) ? "payoutEither" : "payoutWrong";
    throw text ? new Unclear(words, line, text) : new Unclear("payoutAmountMissing", line);
  }
  return mon;
}
