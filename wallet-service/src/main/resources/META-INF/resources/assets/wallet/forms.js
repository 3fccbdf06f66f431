// What the forms of all views have in common.
import { explain } from "./api.js";
import { once, say } from "./dom.js";
import { MAX_MEMO_BYTES, bytesOf } from "./fees.js";

/** Does the work of a form when it is sent, once at a time, and shows its failure in `error`. */
export function submits(form, error, work) {
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    attempt(event.submitter ?? form, error, work);
  });
}

/** The same for a button. */
export function clicks(button, error, work) {
  button.addEventListener("click", () => attempt(button, error, work));
}

function attempt(button, error, work) {
  return once(button, async () => {
    error.replaceChildren();
    try {
      await work();
    } catch (failure) {
      explain(error, failure);
    }
  });
}

/** Shows or clears the problem of a field. True if there is none. */
export function judge(field, problem) {
  field.closest(".field").querySelector(".error").textContent = problem;
  field.toggleAttribute("aria-invalid", false);
  if (problem) {
    field.setAttribute("aria-invalid", "true");
  }
  return !problem;
}

/** Clears the problem of a field as soon as the user edits it. */
export function forgiveEdits(form) {
  form.addEventListener("input", ({ target }) => target.hasAttribute("aria-invalid") && judge(target, ""));
}

export function focusInvalid(form) {
  form.querySelector("[aria-invalid=true]")?.focus();
}

export function memoProblem(memo) {
  const bytes = bytesOf(memo);
  return bytes > MAX_MEMO_BYTES ? say("memoLong", bytes) : "";
}

export function accountName(account) {
  return account.label ?? say("accountNumber", account.index);
}

/** Fills the choice of accounts, which is hidden for a wallet with one. */
export function offerAccounts(parts, wallet) {
  parts.accountField.hidden = wallet.accounts.length < 2;
  parts.account.append(...wallet.accounts.map((account) => new Option(accountName(account), account.index)));
}

/** Calls back when the user pauses typing in a field. */
export function whenTyped(field, work) {
  const PAUSE_MILLIS = 250;
  let timer;
  field.addEventListener("input", () => {
    clearTimeout(timer);
    // The page reports a lost connection by itself, and the next key tries again.
    timer = setTimeout(() => work().catch(() => {}), PAUSE_MILLIS);
  });
}
