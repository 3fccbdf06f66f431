// Amounts are BigInt with eight decimals: a float would lose coins without a word. For coins these are mon. Quantities of
// assets get the same scale, so that one set of functions writes both.
export const DECIMALS = 8;
const MOST = 2n ** 63n - 1n;

/** 1,125 and 25.000 mean thousands in one country, and decimals in another. 1.125 is how the pages write decimals. */
const EITHER = /^[1-9]\d{0,2}(?:,\d{3}|\.\d\d0)$/;

/** Numbers as people write them, each with what is only there for the eye, and the sign before the decimals. */
const FORMS = [
  [/^\d+(?:[.,]\d+)?$/, "", /[.,]/],
  [/^\d{1,3}(?:[ _']\d{3})+(?:[.,]\d+)?$/, /[ _']/g, /[.,]/],
  [/^\d{1,3}(?:,\d{3})+(?:\.\d+)?$/, /,/g, "."],
  [/^\d{1,3}(?:\.\d{3})+(?:,\d+)?$/, /\./g, ","],
];

/** Whether a number can mean two things. */
export function isEither(text) {
  return EITHER.test(plainOf(text));
}

/** Both meanings of such a number, each written so that it has only one. */
export function meaningsOf(text) {
  const plain = plainOf(text);
  return [plain.replace(/[.,]/, ""), coins(exact(plain.replace(",", ".")))];
}

/**
 * A number as people write it, with a point before its decimals and without groups; null for anything else, and for one that
 * can mean two things. WrittenNumber reads the numbers of files.
 */
export function parseNumber(text) {
  const plain = plainOf(text);
  const form = FORMS.find(([pattern]) => pattern.test(plain));
  return !form || isEither(text) ? null : plain.replace(form[1], "").replace(form[2], ".");
}

/** Coins as people write them, as mon; null for anything else. */
export function parseCoins(text) {
  return parseQuantity(text, DECIMALS);
}

/** The same for an asset with so many decimals. Without any, the comma of 1,000 can only set thousands apart. */
export function parseQuantity(text, decimals) {
  const plain = plainOf(text);
  const number = parseNumber(decimals === 0 && EITHER.test(plain) ? plain.replace(",", "") : plain);
  if (!/^\d{1,20}(\.\d{1,8})?$/.test(number ?? "")) {
    return null;
  }
  const amount = exact(number);
  const units = exactToUnits(amount, decimals);
  return units > MOST || unitsToExact(units, decimals) !== amount ? null : amount;
}

/** The amount of a decimal text of the API. */
export function exact(quantity) {
  const [whole, decimals = ""] = String(quantity).split(".");
  return BigInt(whole + decimals.padEnd(DECIMALS, "0"));
}

export function unitsToExact(units, decimals) {
  return BigInt(units) * 10n ** BigInt(DECIMALS - decimals);
}

export function exactToUnits(amount, decimals) {
  return amount / 10n ** BigInt(DECIMALS - decimals);
}

/** The key of the page's words for an amount that cannot be read, and the values in them. */
export function amountProblem(text) {
  return isEither(text) ? ["amountEither", ...meaningsOf(text)] : ["amountWrong"];
}

function plainOf(text) {
  return text.normalize("NFKC").trim().replaceAll("\u2019", "'");
}

/** The amount of a request as the API keeps it: in mon, or as decimal text of coins. */
export function requested(transfer) {
  return transfer.amount === undefined || transfer.amount === null ? exact(transfer.coins) : BigInt(transfer.amount);
}

/** Mon as the shortest exact decimal text of coins, as the API and the fields take it. */
export function coins(mon) {
  const [whole, decimals] = split(BigInt(mon));
  const short = decimals.replace(/0+$/, "");
  return short ? `${whole}.${short}` : whole;
}

/** The same for people, as the explorer writes it: 999,200 or −1.5. */
export function grouped(mon) {
  const [whole, decimals] = coins(mon).split(".");
  return whole.replace(/\B(?=(\d{3})+$)/g, ",").replace("-", "−") + (decimals ? `.${decimals}` : "");
}

export function sentence(mon, symbol) {
  return `${grouped(mon)} ${symbol}`.trim();
}

/**
 * Fills an element with an amount and its symbol.
 *
 * @param plus what stands before an amount above zero
 */
export function show(element, mon, symbol, plus = "") {
  showAll(element, [{ amount: BigInt(mon), symbol, plus }]);
}

/** The same for several amounts, each on its own line. */
export function showAll(element, amounts) {
  const lines = amounts.map(({ amount, symbol, plus }) => [(amount > 0n ? plus : "") + grouped(amount), symbol]);
  if (element.textContent === lines.map((line) => line.join(" ")).join("")) {
    return;
  }
  element.replaceChildren(
    ...lines.map(([number, symbol]) => {
      const line = document.createElement("span");
      const unit = document.createElement("small");
      line.className = "figure";
      unit.textContent = symbol;
      line.append(`${number} `, unit);
      return line;
    }),
  );
}

function split(mon) {
  const sign = mon < 0n ? "-" : "";
  const digits = (mon < 0n ? -mon : mon).toString().padStart(DECIMALS + 1, "0");
  return [sign + digits.slice(0, -DECIMALS), digits.slice(-DECIMALS)];
}
