// The address book.
import { call, DISTINCT_NAME, explain, query } from "./api.js";
import { announce, ask, copy, fillList, once, say, setOptional, setShort, setText } from "./dom.js";
import { contactOf, loadNames } from "./names.js";

export async function contactsView() {
  const parts = copy("view-contacts");
  const refresh = async () => {
    const { contacts } = await loadNames();
    parts.empty.hidden = contacts.length > 0;
    const make = (contact) => makeItem(contact, parts, refresh);
    fillList(parts.list, contacts, (contact) => contact.name, make, (item, contact) => {
      setText(item.name, contact.name);
      setShort(item.address, contact.address);
      setOptional(item.note, contact.note);
      item.contact = contact;
      item.unconfirmed.hidden = item.confirm.hidden = contact.confirmed;
    });
  };
  parts.form.addEventListener("submit", (event) => {
    event.preventDefault();
    once(parts.submit, () => save(parts, refresh));
  });
  await refresh();
  return { root: parts.root, refresh };
}

function makeItem(contact, parts, refresh) {
  const item = copy("item-contact");
  item.remove.setAttribute("aria-label", `${item.remove.textContent}: ${contact.name}`);
  item.remove.addEventListener("click", async () => {
    if (await ask(say("removeAsk", contact.name), contact.address, item.remove.textContent)) {
      await change(parts, refresh, () => call("DELETE", pathOf(contact.name)));
    }
  });
  item.confirm.setAttribute("aria-label", `${item.confirm.textContent}: ${contact.name}`);
  item.confirm.addEventListener("click", async () => {
    const { name, address, note } = item.contact;
    if (await ask(say("contactConfirmAsk", name), say("contactConfirmHelp", address), item.confirm.textContent)) {
      await change(parts, refresh, () => call("PUT", pathOf(name), JSON.stringify({ address, note })));
    }
  });
  return item;
}

async function save(parts, refresh) {
  const name = parts.name.value.trim();
  if (!name) {
    parts.error.textContent = say("nameMissing");
    parts.name.focus();
    return;
  }
  const address = parts.address.value.trim();
  const former = contactOf(name);
  if (former && former.address !== address && !(await ask(say("replaceAsk", name), former.address, say("replace")))) {
    return;
  }
  const body = JSON.stringify({ address, note: parts.note.value.trim() });
  if (await change(parts, refresh, () => call("PUT", pathOf(name), body, DISTINCT_NAME))) {
    parts.form.reset();
  }
}

/** Proxies decode a path, so a name with a slash or a semicolon would arrive there as another one. */
function pathOf(name) {
  return `/contacts${query({ name })}`;
}

async function change(parts, refresh, work) {
  parts.error.replaceChildren();
  try {
    await work();
    await refresh();
    announce(say("saved"));
    return true;
  } catch (failure) {
    explain(parts.error, failure);
    return false;
  }
}
