// The cashier enters the amounts of a sale or a refund.
import { readQuantity } from "../wallet/asset/order.js";
import { copy, say, setOptional, setText } from "../wallet/dom.js";
import { focusInvalid, forgiveEdits, judge } from "../wallet/forms.js";
import { coins, exact, parseQuantity, sentence, show } from "../wallet/money.js";
import { debtText, expiryText, plainCode, timeOfDay } from "../card/texts.js";
import { refundRequest, saleRequest } from "./requests.js";
import { ignoreSecondTap } from "./taps.js";

export function saleView(asset, card, balance, counter) {
  const parts = entryOf(asset, counter);
  const available = exact(balance?.quantity ?? 0);
  setText(parts.title, say("balance"));
  show(parts.sum, available, asset.symbol);
  setOptional(parts.detail, balance?.frozen ? say("cardFrozen") : debtText(balance) || expiryText(balance));
  parts.detail.classList.toggle("trouble", Boolean(balance?.frozen || balance?.owed));
  setOptional(parts.order, say("tillCardEnds", plainCode(card).slice(-4)));
  setText(parts.spendLabel, say("tillSpend"));
  parts.spend.closest(".field").hidden = exact(asset.maxCharge) === 0n;
  parts.earn.closest(".field").hidden = exact(asset.maxEarn) === 0n;
  whenTapped(parts.all, counter, () => fill(parts.spend, coins(available)));
  const describe = () => {
    const [spent, earned] = [parts.spend, parts.earn].map((field) => parseQuantity(field.value, asset.decimals));
    const earnsOnly = earned && !spent;
    const amount = earnsOnly ? earned : spent;
    setText(parts.submit, amount ? say(earnsOnly ? "tillGive" : "tillCharge", sentence(amount, asset.symbol)) : say("confirm"));
  };
  parts.form.addEventListener("input", describe);
  describe();
  whenValid(parts, counter, () => {
    const given = (field) => field.value.trim() !== "" && parseQuantity(field.value, asset.decimals) !== 0n;
    const quantity = given(parts.spend) ? readQuantity(parts.spend, asset, available) : undefined;
    const earnQuantity = given(parts.earn) ? readQuantity(parts.earn, asset) : undefined;
    if (!given(parts.spend) && !given(parts.earn)) {
      judge(firstField(parts), say("amountMissing"));
    }
    return { ...saleRequest(asset, card, quantity, earnQuantity), owed: balance?.owed?.quantity };
  });
  const ignores = (cards, text) => {
    const isOther = cards.length > 0 && !cards.includes(plainCode(card));
    // The same card needs no notice, unless further keys were undone with it.
    if (isOther || cards.length === 0 || plainCode(text).length > plainCode(card).length) {
      setOptional(parts.ignored, say(isOther ? "tillOtherCard" : "tillScanIgnored"));
    }
    return !isOther || Boolean(parts.spend.value || parts.earn.value);
  };
  return { root: parts.root, enter: () => firstField(parts).focus({ preventScroll: true }), ignores };
}

export function refundView(asset, sale, counter) {
  const parts = entryOf(asset, counter);
  const left = exact(sale.spent.quantity) - exact(sale.refunded.quantity);
  const earned = exact(sale.earned.quantity) - exact(sale.takenBack.quantity);
  parts.root.classList.add("undoing");
  setText(parts.title, say("undoTitle", timeOfDay(sale.atMillis)));
  setOptional(parts.order, say("tillOrder", sale.order));
  ignoreSecondTap(parts.submit);
  show(parts.sum, left || earned, asset.symbol, left ? "" : "+");
  setOptional(parts.detail, earned > 0n ? say(asset.controllable ? "undoTakesBack" : "undoKeeps", sentence(earned, asset.symbol)) : "");
  setText(parts.spendLabel, say("undoAmount"));
  setText(parts.submit, say("undoSale"));
  parts.earn.closest(".field").hidden = true;
  parts.spend.closest(".field").hidden = parts.keypad.hidden = left === 0n;
  parts.spend.value = coins(left);
  whenTapped(parts.all, counter, () => fill(parts.spend, coins(left)));
  whenValid(parts, counter, () => {
    const quantity = left > 0n ? readQuantity(parts.spend, asset) : undefined;
    if (quantity && exact(quantity) > left) {
      judge(parts.spend, say("undoTooMuch", sentence(left, asset.symbol)));
    }
    return refundRequest(asset, sale, quantity === coins(left) ? undefined : quantity);
  });
  const enter = () => {
    (left > 0n ? parts.spend : parts.title).focus({ preventScroll: true });
    parts.spend.select();
  };
  const ignores = () => {
    setOptional(parts.ignored, say("tillScanIgnored"));
    return true;
  };
  return { root: parts.root, enter, ignores };
}

function entryOf(asset, counter) {
  const parts = copy("till-entry");
  parts.cancel.addEventListener("click", counter.next);
  parts.ignored.addEventListener("click", () => (parts.ignored.hidden = true));
  forgiveEdits(parts.form);
  offerKeypad(parts, asset, counter);
  return parts;
}

function whenTapped(element, counter, action) {
  element.addEventListener("click", (event) => counter.scanner.afterKeys(() => action(event)));
}

function whenValid(parts, counter, read) {
  parts.form.addEventListener("submit", (event) => event.preventDefault());
  whenTapped(parts.submit, counter, () => {
    [parts.spend, parts.earn].forEach((field) => judge(field, ""));
    const request = read();
    if (parts.form.querySelector("[aria-invalid=true]")) {
      focusInvalid(parts.form);
    } else if (parts.root.isConnected) {
      // The counter replaces this view at once, so a second tap sends nothing.
      counter.send(request);
    }
  });
}

/** A tablet with a scanner shows no keyboard of its own. */
function offerKeypad(parts, asset, counter) {
  let field = parts.spend;
  parts.form.addEventListener("focusin", ({ target }) => (field = target.matches("input") ? target : field));
  parts.extra.value = parts.extra.textContent = asset.decimals > 0 ? "." : "00";
  parts.keypad.addEventListener("mousedown", (event) => event.preventDefault());
  whenTapped(parts.keypad, counter, ({ target }) => {
    const key = target.closest("button");
    if (key) {
      const kept = field.selectionStart < field.selectionEnd ? "" : field.value;
      fill(field, key.value ? (kept + key.value).slice(0, field.maxLength) : kept.slice(0, -1));
    }
  });
}

function fill(field, text) {
  field.value = text;
  field.setSelectionRange(text.length, text.length);
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

function firstField(parts) {
  return parts.form.querySelector(".field:not([hidden]) input") ?? parts.spend;
}
