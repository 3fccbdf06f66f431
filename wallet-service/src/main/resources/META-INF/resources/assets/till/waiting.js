// The counter between two customers: it waits for a card.
import { explain, post } from "../wallet/api.js";
import { copy, say, setText } from "../wallet/dom.js";
import { plainCode } from "../card/texts.js";
import { offerCamera } from "./camera.js";
import { isForeign } from "./codes.js";

/** On a touch screen, the focus would open a keyboard over the page. */
const hasMouse = matchMedia("(pointer: fine)");

/** The camera reads a card again only after it has been out of view this long. */
const AWAY_MILLIS = 2000;

/** The one view of its kind. It calls `found` with a valid code and its balances. */
export function waitingView(found, signal) {
  const parts = copy("till-waiting");
  let asked = null;
  const last = { card: null, seenAt: 0 };
  const scan = async (card, otherReading) => {
    const question = (asked = {});
    parts.error.replaceChildren();
    parts.code.value = "";
    parts.submit.setAttribute("aria-busy", "true");
    const answer = await post("/cards/balance", { card }).catch((failure) => ({ failure }));
    if (question !== asked) {
      return;
    }
    leave();
    last.seenAt = Date.now();
    const code = answer.failure?.code;
    if (code === "unknown-card" && otherReading) {
      scan(otherReading);
    } else if (["card-mistyped", "unknown-card", "malformed-request"].includes(code) && isForeign(plainCode(card))) {
      setText(parts.error, say("tillForeignCode"));
    } else if (answer.failure) {
      explain(parts.error, answer.failure);
      parts.code.value = code === "card-mistyped" || answer.failure.unsure ? card : "";
    } else {
      found(card, answer.balances);
    }
  };
  const leave = () => {
    asked = null;
    parts.submit.removeAttribute("aria-busy");
  };
  const enter = () => {
    last.seenAt = Date.now();
    parts.error.replaceChildren();
    parts.code.value = "";
    (hasMouse.matches ? parts.code : parts.title).focus({ preventScroll: true });
  };
  parts.form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (parts.code.value.trim()) {
      scan(parts.code.value);
    }
  });
  offerCamera(parts, (card) => !asked && isNew(card, last) && scan(card), signal);
  return { root: parts.root, enter, leave, scan };
}

/** The last customer's card may still be in view, and must not pay for the next one. */
function isNew(card, last) {
  const stayed = card === last.card && Date.now() - last.seenAt < AWAY_MILLIS;
  Object.assign(last, { card, seenAt: Date.now() });
  return !stayed;
}
