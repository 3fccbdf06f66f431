// A keyboard scanner types any code that it sees, wherever the focus is. Three rules keep that from the amounts:
//
// - What the keys of a scan did to a field is undone.
// - Enter and Space press a button only if no other key comes just before or after them.
// - A tap that uses an amount waits until it is known who sent the last keys.
import { longestGap, scanIn, steadyPace, textOf, withPrefix } from "./bursts.js";
import { cardsIn, placeOf } from "./codes.js";

/** No scanner pauses this long between two keys, unless its connection stalls. */
const QUIET_MILLIS = 300;

/** More than a card's code with its dashes and a prefix. */
const REMEMBERED_KEYS = 40;

/** The `keyCode` of a key that an input method has used. Safari does not set `isComposing` for the last one. */
const INPUT_METHOD_KEY = 229;

const ENDS = { Enter: "\n", NumpadEnter: "\n", Tab: "\t" };

export class Scanner {
  #scanned;

  /** The keys since the last pause or scan, as `{ at, text, place, target, undo() }`. */
  #run = [];

  /** Keys before that pause. A card's code is recognised at any pace. */
  #older = [];

  /** The last scan, if it was no card and no pause has followed. Its code may have further lines. */
  #lines = [];

  /** Whether the last keys were a scan without Enter or Tab. That key may still come. */
  #lacksEnd = false;

  /** The time between two keys of the last long scan, which is usually that of the card. */
  #pace;

  #lastAt = -Infinity;
  #timer;

  /** What the last key does if no other follows it. */
  #press = null;

  #taps = [];

  /** Whether the next input is that of a key which is already counted. */
  #awaitsInput = false;

  /**
   * Listens until the signal ends that.
   *
   * @param scanned gets `{ cards, text, isWhole }`. `cards` are the valid codes that the scan may mean
   */
  constructor(scanned, signal) {
    this.#scanned = scanned;
    const listen = (type, listener) => addEventListener(type, listener, { capture: true, signal });
    listen("keydown", (event) => this.#keyDown(event));
    listen("beforeinput", (event) => this.#input(event));
    listen("keyup", (event) => {
      this.#awaitsInput = false;
      if (event.key === " " && buttonOf(event.target, " ")) {
        event.preventDefault();
      }
    });
    signal.addEventListener("abort", () => clearTimeout(this.#timer));
  }

  /** Does something as soon as the fields hold no keys that may be a scanner's. */
  afterKeys(action) {
    this.#taps.push(action);
    if (this.#run.length === 0) {
      this.#endRun();
    }
  }

  #keyDown(event) {
    const { key = "", code, target } = event;
    const end = ENDS[key] ?? ENDS[code];
    // An input method hides the character, but not the key's place.
    const text = end ?? (key.length === 1 ? key : placeOf(code));
    // Ctrl together with Alt is AltGr on Windows.
    const isShortcut = event.metaKey || event.ctrlKey !== event.altKey;
    if (!text || (isShortcut && text.trim())) {
      return;
    }
    // An input method uses Enter to accept the typed digits.
    const button = event.keyCode === INPUT_METHOD_KEY ? null : buttonOf(target, text);
    // Outside a field, characters would choose another asset or start the browser's search.
    if (button || (text.trim() && !target.matches("input"))) {
      event.preventDefault();
    }
    this.#awaitsInput = !end && !event.defaultPrevented;
    if (event.repeat) {
      return;
    }
    this.#noteGap(event.timeStamp);
    const isAlone = event.timeStamp - this.#lastAt > QUIET_MILLIS && !this.#lacksEnd;
    const followsScan = !isAlone && this.#run.length === 0;
    this.#add(event, text, placeOf(code));
    if (end && (followsScan || this.#endScan(target))) {
      event.preventDefault();
      this.#endRun();
    } else if (button) {
      this.#press = () => (isAlone ? button.click() : button.focus());
    }
  }

  /** Some scanners insert their text without key events. */
  #input(event) {
    if (!this.#awaitsInput && event.data && ["insertText", "insertFromPaste"].includes(event.inputType)) {
      if (event.target !== this.#run.at(-1)?.target) {
        this.#pause();
      }
      this.#noteGap(event.timeStamp);
      this.#add(event, event.data, "");
    }
    this.#awaitsInput = false;
  }

  #noteGap(at) {
    const gap = at - this.#lastAt;
    if (gap > QUIET_MILLIS || (gap > longestGap(this.#run) && scanIn(this.#run).length > 0)) {
      this.#pause();
    }
  }

  #add({ timeStamp: at, target }, text, place) {
    // Keys from a former view could form a valid code together with the digits of an amount.
    this.#older = this.#older.filter((key) => key.target.isConnected);
    if (place && at - this.#lastAt <= longestGap(this.#lines)) {
      this.#run.unshift(...this.#lines);
    }
    this.#lines = text.trim() ? [] : this.#lines;
    this.#run.push({ at, text: text.normalize("NFKC"), place, target, undo: undoOf(target, text) });
    this.#lastAt = at;
    this.#lacksEnd = false;
    this.#press = null;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#pause();
      this.#press?.();
    }, QUIET_MILLIS);
  }

  /** Returns whether Enter or Tab has ended a scan. */
  #endScan(target) {
    const keys = [...this.#older, ...this.#run];
    const found = cardsIn(keys);
    const scan = found.length > 0 ? withPrefix(keys, found[0].start) : scanIn(this.#run, this.#pace);
    // The field for codes has the whole text, also after the cashier has corrected it.
    const text = takesCodes(target) ? target.value : textOf(scan).trim();
    this.#older = [];
    if (scan.length === 0) {
      return false;
    }
    this.#run = [];
    this.#pace = steadyPace(scan) ?? this.#pace;
    this.#lines = found.length > 0 ? [] : scan;
    undo(scan);
    this.#scanned({ cards: codesOf(found), text, isWhole: true });
    return true;
  }

  /** A scan may end without Enter or Tab. */
  #pause() {
    this.#lines = [];
    this.#older = [...this.#older, ...this.#run].slice(-REMEMBERED_KEYS);
    const found = cardsIn(this.#older);
    const scan = found.length > 0 ? withPrefix(this.#older, found[0].start) : scanIn(this.#run);
    if (scan.some(({ target }) => !takesCodes(target))) {
      this.#lacksEnd = true;
      undo(scan);
      this.#scanned({ cards: codesOf(found), text: textOf(scan).trim(), isWhole: found.length > 0 });
    }
    if (found.length > 0) {
      this.#older = [];
    }
    this.#endRun();
  }

  #endRun() {
    this.#run = [];
    for (const action of this.#taps.splice(0)) {
      // Undoing older keys would now undo the tap too.
      this.#older = [];
      action();
    }
  }
}

function codesOf(found) {
  return [...new Set(found.map(({ card }) => card))];
}

function takesCodes(target) {
  return target.matches("[data-part=code]");
}

/** What the browser would press for this key. */
function buttonOf(target, text) {
  if (target.matches("input")) {
    return text === "\n" && !takesCodes(target) ? target.form?.querySelector("[data-part=submit]") : null;
  }
  return text === "\n" || text === " " ? target.closest("button, a") : null;
}

function undoOf(target, text) {
  if (text === "\t") {
    return () => target.focus({ preventScroll: true });
  }
  const { value, selectionStart, selectionEnd } = target;
  return () => {
    if (target.matches("input") && target.value !== value) {
      target.value = value;
      if (selectionStart !== null) {
        target.setSelectionRange(selectionStart, selectionEnd);
      }
      target.dispatchEvent(new Event("input", { bubbles: true }));
    }
  };
}

function undo(keys) {
  for (const key of [...keys].reverse()) {
    key.undo();
    key.undo = () => {};
  }
}
