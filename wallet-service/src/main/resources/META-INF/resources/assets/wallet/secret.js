// A secret that is shown this once.
import { copy, copyText, setOptional } from "./dom.js";

/** Shows it until its reader has kept it; Escape does not lose it by accident. */
export function showSecret(secret, help, kept) {
  const parts = copy("dialog-secret");
  parts.help.textContent = help;
  setOptional(parts.kept, kept);
  parts.secret.textContent = secret;
  parts.copy.addEventListener("click", () => copyText(secret));
  return showUntilDone(parts);
}

/** Shows a dialog that only its button `done` closes. */
export async function showUntilDone({ root, done }) {
  root.addEventListener("cancel", (event) => event.preventDefault());
  // Browsers let a second Escape close any dialog.
  root.addEventListener("close", () => root.isConnected && root.showModal());
  document.body.append(root);
  root.showModal();
  await new Promise((resolve) => done.addEventListener("click", resolve));
  root.close();
  root.remove();
}
