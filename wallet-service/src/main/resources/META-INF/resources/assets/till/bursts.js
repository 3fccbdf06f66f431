// Tells a scanner's keys from a cashier's, by their pace and their text. A key is `{ at, text }`.

/** Nobody types several keys in a row at this pace. Two keys must be closer, because fingers can overlap. */
const FAST_MILLIS = 50;
const FAST_PAIR_MILLIS = 25;

/** A wireless scanner delivers its keys unevenly. */
const JITTER_MILLIS = 100;

/** The pace is that of so many last keys, because the cashier may have typed just before the scan. */
const PACE_KEYS = 6;

/** The shortest barcode of a product has eight digits. */
const LONG_NUMBER = /\d{8}/;
const NO_AMOUNT = /[^\d.,\s]/;

/** A shorter text with a letter in it is a typing error. */
const SHORTEST_WORD = 4;

/** A scanner keeps its pace this exactly. So many keys show that pace, because nobody types them as evenly. */
const STEADY_MILLIS = 15;
const STEADY_KEYS = 8;

/**
 * The last of some keys, if a scanner has sent them; otherwise none.
 *
 * @param knownPace of this till's scanner. Nothing else tells a slow scanner's short number from an amount
 */
export function scanIn(keys, knownPace = NaN) {
  const burst = keys.slice(startOf(keys, keys.length - 1, longestGap(keys)));
  const text = textOf(burst);
  // The keys "00" and "000" of a register's keyboard are as fast as a scanner.
  const isFast = paceOf(burst) <= (burst.length > 2 ? FAST_MILLIS : FAST_PAIR_MILLIS) && !/^(0{2,3}|\s*)$/.test(text);
  const isKnown = burst.length > 1 && text.trim() !== "" && keepsPace(burst, knownPace);
  const isCode = LONG_NUMBER.test(text) || (NO_AMOUNT.test(text) && text.length >= SHORTEST_WORD);
  return isFast || isKnown || isCode ? burst : [];
}

/** The pace of a scan, unless it is short or may have been typed. */
export function steadyPace(scan) {
  const pace = paceOf(scan);
  return scan.length >= STEADY_KEYS && keepsPace(scan.slice(-STEADY_KEYS), pace) ? pace : undefined;
}

/** The keys of a card's code from `start` on, with a prefix that the scanner adds, but without the cashier's digits. */
export function withPrefix(keys, start) {
  const loose = startOf(keys, start, longestGap(keys));
  const sign = keys.slice(loose, start).findIndex(({ text }) => NO_AMOUNT.test(text));
  const gap = Math.min(FAST_PAIR_MILLIS, 2 * paceOf(keys.slice(start)));
  return keys.slice(startOf(keys, sign < 0 ? start : loose + sign, gap));
}

/** A key that comes later does not belong to the same scan. */
export function longestGap(keys) {
  return Math.max(JITTER_MILLIS, 2 * paceOf(keys));
}

export function textOf(keys) {
  return keys.map(({ text }) => text).join("");
}

function startOf(keys, from, gapMillis) {
  let start = from;
  while (start > 0 && keys[start].at - keys[start - 1].at <= gapMillis) {
    start--;
  }
  return start;
}

function keepsPace(keys, pace) {
  return gapsOf(keys).every((gap) => Math.abs(gap - pace) <= STEADY_MILLIS);
}

function gapsOf(keys) {
  return keys.slice(1).map(({ at }, index) => at - keys[index].at);
}

/** The median time between two keys. */
function paceOf(keys) {
  const gaps = gapsOf(keys.slice(-PACE_KEYS));
  return gaps.sort((one, other) => one - other)[Math.floor(gaps.length / 2)] ?? Infinity;
}
