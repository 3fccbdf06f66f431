// An asset's default validity: its fields in a form, and its words.
import { say } from "../dom.js";
import { judge } from "../forms.js";

/** The ledger accepts a last day up to twenty years ahead. */
const MOST = { months: 240, monthEnd: 240, days: 7305 };

export function offerValidity(parts, { months, days, monthEnd } = {}) {
  const showLength = () => (parts.length.hidden = !parts.unit.value);
  parts.unit.value = days ? "days" : !months ? "" : monthEnd ? "monthEnd" : "months";
  parts.length.value = days || months || 6;
  parts.unit.addEventListener("change", showLength);
  showLength();
}

/** The validity as the API takes it, or undefined after marking the field as invalid. */
export function readValidity(parts) {
  const unit = parts.unit.value;
  const length = Number(parts.length.value.normalize("NFKC"));
  const isValid = !unit || (Number.isInteger(length) && length >= 1 && length <= MOST[unit]);
  if (!judge(parts.length, isValid ? "" : say("numberUpTo", MOST[unit].toLocaleString("en")))) {
    return undefined;
  }
  return !unit ? {} : unit === "days" ? { days: length } : { months: length, monthEnd: unit === "monthEnd" };
}

export function validityText({ months, days, monthEnd } = {}) {
  if (months) {
    return say(monthEnd ? "validMonthEnd" : "validMonths", months);
  }
  return days ? say("validDays", days) : say("neverExpires");
}
