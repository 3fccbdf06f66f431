// Suggests contacts and own wallets below the recipient field, and shows who the entered text means.
import { copy, fillList, say, setText, shortened } from "./dom.js";
import { nameOf, namedAddresses, resolve } from "./names.js";

const MAX_SUGGESTIONS = 8;

export function offerRecipients(parts, ownAddress) {
  const make = ({ name, address }) => {
    const item = copy("item-recipient");
    const unique = resolve(name).address === address;
    item.root.textContent = unique ? name : `${name} (${shortened(address)})`;
    item.root.addEventListener("click", () => {
      parts.recipient.value = unique ? name : address;
      parts.recipient.dispatchEvent(new Event("input", { bubbles: true }));
      parts.amount.focus();
    });
    return item;
  };
  const update = () => {
    const typed = parts.recipient.value.trim().toLowerCase();
    const { address } = resolve(parts.recipient.value);
    const matches = namedAddresses()
      .filter((entry) => entry.address !== ownAddress && (address || entry.name.toLowerCase().includes(typed)))
      .slice(0, MAX_SUGGESTIONS);
    fillList(parts.suggestions, matches, (entry) => entry.address, make, (item, entry) =>
      item.root.setAttribute("aria-pressed", String(entry.address === address)),
    );
    const meant = address && [nameOf(address), shortened(address)].filter(Boolean).join(" · ");
    setText(parts.recipientHint, meant ? `✓ ${meant}` : say("recipientHint"));
  };
  parts.recipient.addEventListener("input", update);
  update();
}
