// The search in a wallet's payments.
import { ZONE } from "./days.js";
import { forgiveEdits, submits } from "./forms.js";
import { readRecipient } from "./recipients.js";

const FIELDS = ["memo", "party", "state", "asset", "from", "to"];

/** The last search, so that it is still there after a look at one of its results. */
let last = {};

/** Makes the form work. Its `filter()` gives the parameters for the API's lists, or null without a search. */
export function searchOf(parts, path, changed) {
  const form = parts.search;
  const fields = form.elements;
  const open = (isOpen) => {
    form.hidden = !isOpen;
    parts.find.setAttribute("aria-expanded", String(isOpen));
  };
  if (last.path !== path) {
    last = { path, filter: null };
  }
  const search = last;
  if (search.filter) {
    FIELDS.forEach((name) => (fields[name].value = search.values[name]));
    open(true);
  }
  forgiveEdits(form);
  submits(form, parts.searchError, async () => {
    const values = Object.fromEntries(FIELDS.map((name) => [name, fields[name].value]));
    const { party, ...rest } = values;
    const counterparty = party.trim() && (await readRecipient(fields.party));
    if (counterparty !== undefined) {
      const given = Object.entries({ ...rest, counterparty, zone: (rest.from || rest.to) && ZONE }).filter(([, value]) => value);
      const before = { ...search };
      Object.assign(search, { values, filter: given.length > 0 ? Object.fromEntries(given) : null });
      await changed().catch((failure) => {
        // A refused search must not make every later reload fail.
        Object.assign(search, before);
        throw failure;
      });
    }
  });
  parts.find.addEventListener("click", () => {
    open(form.hidden);
    if (form.hidden) {
      form.reset();
      form.dispatchEvent(new SubmitEvent("submit", { cancelable: true }));
    } else {
      fields.memo.focus();
    }
  });
  return { filter: () => search.filter };
}
