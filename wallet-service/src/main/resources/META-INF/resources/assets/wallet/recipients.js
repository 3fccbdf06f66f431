// A field for an account. It suggests contacts and own wallets, and shows who the entered text means.
import { copy, fillList, say, setText, shortened } from "./dom.js";
import { judge, whenTyped } from "./forms.js";
import { learnPrefix, learnTexts, nameOf, namedAddresses, resolve } from "./names.js";

const MAX_SUGGESTIONS = 8;

/**
 * @param input lies in a `.field` with a hint and `.suggestions`
 * @param except an address that is not suggested
 * @param next gets the focus after a choice
 */
export function offerRecipients(input, except, next) {
  const field = input.closest(".field");
  const make = ({ address }) => {
    const item = copy("item-recipient");
    item.root.addEventListener("click", async () => {
      const { name, reference } = item.entry;
      await learnTexts([name, reference ?? ""]).catch(() => {});
      input.value = [name, reference].find((text) => text && resolve(text).address === address) ?? address;
      input.dispatchEvent(new Event("input", { bubbles: true }));
      next?.focus();
    });
    return item;
  };
  const update = () => {
    const typed = input.value.trim().toLowerCase();
    const { address } = resolve(input.value);
    const matches = ({ name, reference = "" }) => address || `${name}\n${reference}`.toLowerCase().includes(typed);
    const offered = namedAddresses().filter((entry) => entry.address !== except && matches(entry));
    fillList(field.querySelector(".suggestions"), offered.slice(0, MAX_SUGGESTIONS), (entry) => entry.address, make, (item, entry) => {
      const unique = resolve(entry.name).address === entry.address;
      item.entry = entry;
      setText(item.root, unique ? entry.name : `${entry.name} (${entry.reference ?? shortened(entry.address)})`);
      item.root.setAttribute("aria-pressed", String(entry.address === address));
    });
    const meant = address && [nameOf(address), shortened(address)].filter(Boolean).join(" · ");
    setText(field.querySelector("small"), meant ? `✓ ${meant}` : say("recipientHint"));
  };
  input.addEventListener("input", update);
  whenTyped(input, async () => {
    await Promise.all([learnPrefix(input.value.trim(), MAX_SUGGESTIONS), learnTexts([input.value])]);
    update();
  });
  update();
}

/** The address in such a field, or undefined after marking the field as invalid. */
export async function readRecipient(input) {
  const text = input.value;
  await learnTexts([text]);
  const { address, problem } = resolve(text);
  judge(input, problem ? say(problem) : "");
  return address;
}
