// Tables as people and spreadsheets save or copy them. The wallet reads them by the same rules (package sheet): the line that
// names the columns tells which character separates cells, titles may stand above it, and empty rows are left out.

const SEPARATORS = [",", ";", "\t", "|"];

/** Text that stands in rows and never in a title: an address. */
const DATA = /\b[a-z]{1,30}1[02-9ac-hj-np-z]{50,}/i;
const KEY = "recipient";
const NUMBERS = ["amount", "coins", "quantity", "fee"];

/** The columns of a table, by the name of its column with decimal numbers: of coins, or of an asset. Others are ignored. */
const COLUMNS = { coins: [KEY, "amount", "coins", "memo", "fee"], quantity: [KEY, "amount", "quantity", "memo"] };
const SUMS = ["金額", "送金額"];

/** The words for the column of last days, without spaces, hyphens and underscores. */
const LAST_DAYS = ["lastday", "validuntil", "expires", "expiry", "expirydate", "expirationdate", "有効期限"];
const JAPANESE = new Map([
  ...["宛先", "送金先", "振込先", "支払先", "受取人", "アドレス"].map((word) => [word, KEY]),
  ["コイン", "coins"],
  ...["数量", "ポイント"].map((word) => [word, "quantity"]),
  ...["メモ", "摘要", "備考"].map((word) => [word, "memo"]),
]);

/** The two cells that a number such as 1,000 becomes. Only a number that begins with 0 is certainly no fee. */
const BEGINNING = /^\D*\d[\d.]*$/;
const END_IN_MEMO = /^\d{1,3}(\.\d+)?( ?([a-z]{2,12}|円|コイン))?$/i;
const END_IN_NUMBER = /^0\d+(\.\d+)?\D*$/;

/** Something that cannot be read with certainty: the key of the page's words for it, and the values in them. */
export class Unclear extends Error {
  constructor(words, ...values) {
    super([words, ...values].join(" "));
    this.words = words;
    this.values = values;
  }
}

/**
 * The separator, the units in the headings, the ignored headings, and the rows of a table.
 * Each row has its line number, its cells by column, and perhaps a problem.
 *
 * @param isName tells whether a cell names a known recipient; such a line is never skipped as a title
 * @param sum the column with decimal numbers: `coins` or `quantity`
 * @param issues whether it may have a column of last days
 */
export function readTable(text, isName, sum, issues) {
  const head = findHead(text, isName);
  if (!head) {
    return readWithoutHead(text, [KEY, sum, "memo"]);
  }
  const [{ cells }, ...rows] = parse(text.slice(head.start), head.separator, head.line);
  const headings = cells.map(headingOf).map(([name, unit]) => [columnOf(name, sum), unit]);
  const names = headings.map(([name]) => name);
  const named = names.filter((name) => COLUMNS[sum].includes(name) || (issues && name === "lastDay"));
  const ignored = cells.filter((cell, at) => cell && !named.includes(names[at]));
  if (new Set(named).size < named.length) {
    throw new Unclear("payoutColumnTwice");
  }
  const filled = rows.filter((row) => row.cells.some(Boolean));
  const { separator } = head;
  return { separator, names: named, ignored, units: new Map(headings), rows: filled.map((row) => assign(row, names, separator)) };
}

function columnOf(name, sum) {
  return SUMS.includes(name) ? sum : LAST_DAYS.includes(name.replace(/[ _-]/g, "")) ? "lastDay" : name;
}

/** Only the page accepts this form, because the user sees in the preview how it was read. */
function readWithoutHead(text, names) {
  const separator = text.includes("\t") ? "\t" : (/[,;|]/.exec(text.replace(/"[^"]*"/g, ""))?.[0] ?? ",");
  const rows = parse(text, separator, 1)
    .filter((row) => row.cells.some(Boolean))
    // "Aiko,1,5" may mean 1.5 coins, or 1 coin with the memo 5.
    .map((row) => assign(row, names, separator, /^\d[\d.]*,\d[\d.]*$/.test(row.cells.slice(1, 3).join())));
  return { separator, names, ignored: [], units: new Map(), rows };
}

function assign({ line, cells, text }, names, separator, split = cells.length > names.length && hasHalves(cells)) {
  const unclear = cells.some((cell, at) => cell && !names[at]) || (separator === "," && (split || spills(cells, names, text)));
  return {
    line,
    cells: Object.fromEntries(names.map((name, at) => [name, cells[at] ?? ""])),
    problem: unclear ? new Unclear("payoutCells", line) : undefined,
  };
}

/** Whether two neighbours may be one number with a decimal comma. */
function hasHalves(cells) {
  return cells.some((cell, at) => at > 0 && /^\d+$/.test(cell) && /^\d+$/.test(cells[at - 1]));
}

/** Whether the end of a number may stand in the next column. Quotes or a space between the two cells rule that out. */
function spills(cells, names, text) {
  return cells.slice(1, names.length).some((cell, before) => {
    // Exports often have small numbers beside the amount. A full row shows that none has moved the others.
    const mayHaveMoved = cells.length < names.length || before + 2 === names.length;
    const next = names[before + 1];
    const end = next === "memo" || (mayHaveMoved && !NUMBERS.includes(next)) ? END_IN_MEMO : END_IN_NUMBER;
    const isNumber = NUMBERS.includes(names[before]) && BEGINNING.test(cells[before].normalize("NFKC"));
    return isNumber && end.test(cell.normalize("NFKC")) && text.includes(`${cells[before]},${cell}`);
  });
}

/** The column that a cell names, and the unit in brackets after it. */
function headingOf(cell) {
  const [, name = nameOf(cell), unit = ""] = /^([^(]+)\(([^()]*)\)$/.exec(nameOf(cell)) ?? [];
  return [JAPANESE.get(name.trim()) ?? name.trim(), unit.trim()];
}

/** A word without the differences of width and case. */
export function nameOf(cell) {
  return cell.normalize("NFKC").trim().toLowerCase();
}

/** The line that names the columns. */
function findHead(text, isName) {
  let line = 0;
  let data = 0;
  for (const match of text.matchAll(/([^\r\n]*)(\r\n|\r|\n|$)/g)) {
    line++;
    const separator = SEPARATORS.find((sign) => {
      const cells = match[1].split(sign);
      return cells.length > 1 && cells.some((cell) => headingOf(cell.replaceAll('"', ""))[0] === KEY);
    });
    if (separator) {
      if (data) {
        throw new Unclear("payoutAbove", data);
      }
      return { separator, line, start: match.index };
    }
    const cells = SEPARATORS.flatMap((sign) => match[1].split(sign)).concat(match[1].split('"'));
    const paysName = cells.some(isName) && cells.some((cell) => /^\d/.test(nameOf(cell)));
    data ||= DATA.test(match[1]) || paysName ? line : 0;
  }
  return null;
}

/**
 * Rows as RFC 4180 has them: quotes around what holds separators, quotes or line ends; a quote twice for itself. Papa Parse
 * does not fit: it joins rows whose line ends differ, and splits a quoted cell after a space, both without an error.
 */
function parse(text, separator, firstLine) {
  const rows = [];
  let row = { line: firstLine, cells: [] };
  let line = firstLine;
  let start = 0;
  let cell = "";
  let state = "plain";
  const endCell = () => {
    row.cells.push(trimmed(cell));
    cell = "";
    state = "plain";
  };
  const endRow = (end) => {
    endCell();
    rows.push({ ...row, text: text.slice(start, end) });
    start = end;
    row = { line: line + 1, cells: [] };
  };
  for (let at = 0; at < text.length; at++) {
    const sign = text[at];
    const endsLine = sign === "\n" || (sign === "\r" && text[at + 1] !== "\n");
    if (state === "quoted") {
      if (sign !== '"') {
        cell += sign;
      } else if (text[at + 1] === '"') {
        cell += sign;
        at++;
      } else {
        state = "closed";
      }
    } else if (sign === separator) {
      endCell();
    } else if (endsLine) {
      endRow(at);
    } else if (state === "closed" && sign.trim()) {
      throw new Unclear("payoutQuotes", row.line);
    } else if (state === "plain" && sign === '"' && !cell.trim()) {
      cell = "";
      state = "quoted";
    } else if (state === "plain") {
      cell += sign;
    }
    line += endsLine ? 1 : 0;
  }
  if (state === "quoted") {
    throw new Unclear("payoutQuotes", row.line);
  }
  endRow(text.length);
  return rows;
}

/** Without white space around it, also such as nobody sees. */
function trimmed(cell) {
  return cell.replace(/^[\p{Z}\p{Cf}\s]+|[\p{Z}\p{Cf}\s]+$/gu, "");
}
