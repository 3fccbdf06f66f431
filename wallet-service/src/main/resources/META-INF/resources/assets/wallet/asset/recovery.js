// Freezes an account whose key is lost, and moves all its points. The wallet does that in several transactions.
import { call, post } from "../api.js";
import { announce, copy, decide, say, setOptional, setText } from "../dom.js";
import { fillFacts } from "../facts.js";
import { judge } from "../forms.js";
import { exact, sentence } from "../money.js";
import { pathOf } from "./catalog.js";

const WAIT = { Prefer: "wait=10" };
const PAUSE_MILLIS = 1000;

/** A recovery takes neither an amount nor a memo. */
export function offerRecovery(parts) {
  parts.lost.addEventListener("change", () => {
    for (const field of [parts.amount, parts.memo]) {
      field.value = "";
      judge(field, "");
      field.closest(".field").hidden = parts.lost.checked;
    }
  });
}

/** Asks first, and waits for the end while the view is shown. Sending it again finds the recovery that is still open. */
export async function recover(view, { asset, holder, recipient }, facts) {
  const dialog = copy("dialog-order");
  setText(dialog.title, say("reclaim"));
  setText(dialog.yes, say("confirm"));
  setOptional(dialog.help, say("reclaimFreezes"));
  fillFacts(dialog.facts, facts);
  if (!(await decide(dialog))) {
    return;
  }
  const path = `${pathOf(asset)}/recoveries`;
  let recovery = await post(path, { holder, recipient }, WAIT);
  while (view.isConnected && !["final", "failed"].includes(recovery.state)) {
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MILLIS));
    recovery = await call("GET", `${path}/${recovery.id}`, undefined, WAIT);
  }
  if (recovery.state === "failed") {
    throw Object.assign(new Error(recovery.reason ?? recovery.reasonCode), { code: recovery.reasonCode });
  }
  if (view.isConnected) {
    announce(say("recovered", sentence(exact(recovery.moved.quantity), asset)));
    location.hash = `#${pathOf(asset)}`;
  }
}
