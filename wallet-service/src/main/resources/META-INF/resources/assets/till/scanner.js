// A keyboard scanner types a card's code and then Enter or Tab, wherever the focus is. That key must not send an amount
// or press a button. No amount has as many characters as a code, so the speed of the keys does not matter.
const CODE_LENGTH = 16;

const ENDS = ["Enter", "NumpadEnter", "Tab"];
const WITHOUT_EFFECT = ["Shift", "CapsLock"];

/** Calls back with each scanned code until the signal ends that. */
export function listenToScanner(scanned, signal) {
  let typed = "";
  const listener = (event) => {
    const before = typed;
    const character = characterOf(event);
    typed = character === undefined ? "" : (before + character).slice(-CODE_LENGTH);
    if ((ENDS.includes(event.key) || ENDS.includes(event.code)) && before.length === CODE_LENGTH) {
      event.preventDefault();
      event.stopPropagation();
      scanned(before);
    }
  };
  addEventListener("keydown", listener, { capture: true, signal });
  addEventListener("pointerdown", () => (typed = ""), { signal });
}

/** What a key adds to a code; undefined for a key that no scanner sends within one. */
function characterOf({ key = "", code = "" }) {
  if (/^[0-9a-z]$/i.test(key)) {
    return key;
  }
  // A Japanese input method hides the character, but not the key's place.
  const place = /^(?:Key|Digit|Numpad)(\w)$/.exec(code);
  if (place) {
    return place[1];
  }
  return key.length === 1 || code === "Minus" || WITHOUT_EFFECT.includes(key) ? "" : undefined;
}
