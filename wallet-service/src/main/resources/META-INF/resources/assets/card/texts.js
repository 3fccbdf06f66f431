// What the till and the card both say.
import { dayText } from "../wallet/days.js";
import { say } from "../wallet/dom.js";
import { exact, grouped, sentence } from "../wallet/money.js";

const minutes = new Intl.DateTimeFormat(document.documentElement.lang, { timeStyle: "short" });

/** What expires next of a balance; empty if nothing does. */
export function expiryText(balance) {
  const next = balance?.expiresNext;
  return next ? say("expiresOn", grouped(exact(next.quantity)), dayText(next.lastDay), balance.symbol) : "";
}

/** What a card owes for points that a refund could not take back; empty if it owes nothing. */
export function debtText(balance) {
  return balance?.owed ? say("cardOwes", sentence(exact(balance.owed.quantity), balance.symbol)) : "";
}

/** A card's code, however it was typed or scanned. */
export function plainCode(card) {
  return card.normalize("NFKC").toUpperCase().replace(/\W/g, "");
}

export function timeOfDay(millis) {
  return minutes.format(new Date(millis));
}

/** The source of an image for a QR code of the API. As an image, the markup can run no script. */
export function imageOf(svg) {
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
