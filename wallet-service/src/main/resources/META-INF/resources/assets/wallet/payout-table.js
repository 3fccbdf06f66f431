// The wallet reads a table, and the page sends back the lines that it has shown: what the reader has seen is what is paid.
import { call, query } from "./api.js";
import { say } from "./dom.js";
import { exact, exactToUnits } from "./money.js";
import { isName, learnTexts } from "./names.js";

/** The page's words for each kind of TableFault. Those for a line begin with its number. */
const WORDS = {
  NO_AMOUNT_COLUMN: "payoutColumns",
  COLUMN_TWICE: "payoutColumnTwice",
  ROW_ABOVE_HEADINGS: "payoutAbove",
  QUOTES: "payoutQuotes",
  CELLS: "payoutCells",
  ERROR_VALUE: "payoutErrorValue",
  NO_RECIPIENT: "payoutRecipientMissing",
  NO_AMOUNT: "payoutAmountMissing",
  TWO_AMOUNTS: "payoutTwoAmounts",
  WRONG_NUMBER: "payoutWrong",
  AMBIGUOUS_NUMBER: "payoutEither",
  FRACTION_OF_UNIT: "payoutDecimals",
  TOO_MANY_DECIMALS: "payoutTooManyDecimals",
  UNIT: "payoutUnit",
  NO_UNIT: "payoutNoUnit",
  NO_FEE_UNIT: "payoutNoFeeUnit",
  FEE_OF_ASSET: "payoutAssetFee",
  WRONG_DAY: "payoutDayWrong",
  AMBIGUOUS_DAY: "payoutDayEither",
  LONG_MEMO: "payoutMemoLong",
  WRONG_TOTAL: "payoutTotalWrong",
};
const ASSET_WORDS = {
  ...WORDS,
  NO_AMOUNT_COLUMN: "payoutAssetColumns",
  CELLS: "payoutAssetCells",
  FRACTION_OF_UNIT: "payoutAssetFraction",
  UNIT: "payoutAssetUnit",
  NO_UNIT: "payoutAssetNoUnit",
};

/**
 * The `payments` of a text and the headings of its `ignored` columns, or else its `problem`. Each payment has its line
 * number, and a `problem` if it cannot be read.
 *
 * @param kind `issue` or `transfer` for an asset
 */
export async function readTable(path, text, { kind, symbol }) {
  const headers = { "Content-Type": "application/octet-stream", Prefer: "preview=page" };
  const table = await call("POST", `${path}/previews/payouts${query({ asset: kind && symbol })}`, text, headers);
  const words = kind ? ASSET_WORDS : WORDS;
  const tell = (fault, ...line) => (words[fault.kind] ? say(words[fault.kind], ...line, ...fault.values) : fault.message);
  if (table.fault) {
    return { problem: tell(table.fault) };
  }
  const { lines, total, titles, columns, ignoredColumns } = table;
  await learnTexts([...lines.concat(total ?? []).map(({ recipient }) => recipient), ...titles.flatMap(({ cells }) => cells)]);
  // Only the page knows the names. A line that pays one is neither a title nor the total.
  const above = titles.find(({ cells }) => cells.some(isName));
  if (above) {
    return { problem: say("payoutAbove", above.line) };
  }
  const paid = total && isName(total.recipient) ? [...lines.filter(({ line }) => line !== total.line), total] : lines;
  const payments = paid.map(({ line, recipient, quantity, memo = "", fee, lastDay, fault }) =>
    fault
      ? { line, recipient, memo, problem: tell(fault, line) }
      : { line, recipient, memo, mon: exact(quantity), fee: fee === undefined ? null : BigInt(fee), lastDay: kind === "issue" ? lastDay : undefined },
  );
  const unused = columns.filter(({ readAs }) => readAs === "lastDay" && kind !== "issue").map(({ heading }) => heading);
  return payments.length > 0 ? { payments, ignored: [...ignoredColumns, ...unused] } : { problem: say("payoutNoLines") };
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
