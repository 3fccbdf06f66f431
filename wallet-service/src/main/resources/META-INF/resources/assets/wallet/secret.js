// A secret that is shown this once.
import { copy, copyText, setOptional } from "./dom.js";

/** Shows it until its reader has kept it; Escape does not lose it by accident. */
export function showSecret(secret, help, kept) {
  const parts = copy("dialog-secret");
  parts.help.textContent = help;
  setOptional(parts.kept, kept);
  parts.secret.textContent = secret;
  document.body.append(parts.root);
  parts.root.addEventListener("cancel", (event) => event.preventDefault());
  parts.copy.addEventListener("click", () => copyText(secret));
  return new Promise((resolve) => {
    parts.done.addEventListener("click", () => parts.root.close());
    parts.root.addEventListener("close", () => {
      parts.root.remove();
      resolve();
    });
    parts.root.showModal();
  });
}
