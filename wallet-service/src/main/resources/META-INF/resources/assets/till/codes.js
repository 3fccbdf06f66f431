// Finds a card's code in the keys of a scanner. The form of a code is that of `CardCode` in the wallet.
const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const POLYNOMIAL = 0b100101;
const LENGTH = 16;

/** The letter or digit that a key has on a US keyboard; empty if it has none. */
export function placeOf(code = "") {
  return /^(?:Key|Digit|Numpad)(\w)$/.exec(code)?.[1] ?? "";
}

/**
 * The valid codes with which some keys end, each as `{ card, start }`. A scanner presses the keys of the computer's
 * layout or of a US keyboard, so there are two readings. Rarely, both have a right check character.
 */
export function cardsIn(keys) {
  return ["text", "place"].flatMap((reading) => {
    let card = "";
    let start = keys.length;
    while (start > 0 && card.length < LENGTH) {
      card = keys[--start][reading].toUpperCase().replace(/[^0-9A-Z]/g, "") + card;
    }
    return isCode(card) ? [{ card, start }] : [];
  });
}

/** Whether a text is too unlike a code to be a mistyped one. */
export function isForeign(plain) {
  return /^\d+$/.test(plain) || Math.abs(plain.length - LENGTH) > 2;
}

/** Digits alone do not count, because an amount and a product's barcode together pass one check in 32. */
function isCode(text) {
  const values = [...text].map((character) => ALPHABET.indexOf(character));
  const remainder = values.reduce((sum, value) => (sum << 1) ^ (sum >= 16 ? POLYNOMIAL : 0) ^ value, 0);
  return text.length === LENGTH && /\D/.test(text) && !values.includes(-1) && remainder === 0;
}
