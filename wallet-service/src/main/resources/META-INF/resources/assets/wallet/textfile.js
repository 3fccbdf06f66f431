// Text files as programs save them. A file tells its encoding by its first bytes, or it is UTF-8, or the reader must tell it.
import { call } from "./api.js";

const WORKBOOK = "504b0304";
const OLD_WORKBOOK = "d0cf11e0";
const XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
const MARKS = [
  ["efbbbf", "utf-8"],
  ["fffe", "utf-16le"],
  ["feff", "utf-16be"],
];

/** A file that cannot be read, with the key of the page's words for it. */
export class Unclear extends Error {
  constructor(words) {
    super(words);
    this.words = words;
  }
}

/** The text of a file, which the wallet extracts from a workbook; `encoding` is what the reader chose, if anything. */
export async function readText(file, encoding) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const first = Array.from(bytes.slice(0, 4), (byte) => byte.toString(16).padStart(2, "0")).join("");
  if (first === WORKBOOK) {
    return (await call("POST", "/workbooks/payouts", bytes, { "Content-Type": XLSX })).text;
  }
  if (first === OLD_WORKBOOK) {
    throw new Unclear("payoutWorkbook");
  }
  const marked = MARKS.find(([mark]) => first.startsWith(mark))?.[1];
  try {
    const text = new TextDecoder(marked ?? (encoding || "utf-8"), { fatal: true }).decode(bytes);
    if (!text.includes("\0")) {
      return text;
    }
  } catch {
    // Reported below as an unknown encoding.
  }
  throw new Unclear("payoutEncodingUnknown");
}
