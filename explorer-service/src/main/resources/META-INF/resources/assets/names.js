// Names from the reader's wallet. They arrive in the fragment of a link and never leave this browser.
const storageKey = "rensa-names";
const marker = "#names=";
const mostNames = 1000;
const mostLetters = 64;
const addressForm = /^[a-z]{1,16}1[a-z0-9]{59}$/;
const forget = document.getElementById("forget-names");

/** Names by address, oldest first. */
export const ownNames = new Map();

function take(readJson) {
  try {
    for (const [address, name] of Object.entries(JSON.parse(readJson()) ?? {})) {
      if (addressForm.test(address) && typeof name === "string" && name.trim()) {
        ownNames.delete(address);
        ownNames.set(address, [...name].slice(0, mostLetters).join(""));
      }
    }
  } catch {
    // A damaged link or a blocked storage gives no names.
  }
}

function save() {
  try {
    localStorage.setItem(storageKey, JSON.stringify(Object.fromEntries([...ownNames].slice(-mostNames))));
  } catch {
    // Without storage the names last as long as this page.
  }
}

function show() {
  forget.hidden = ownNames.size === 0;
  document.querySelectorAll("main .own-name").forEach((label) => label.remove());
  for (const place of document.querySelectorAll("[data-address]")) {
    const name = ownNames.get(place.dataset.address);
    if (name && name !== place.querySelector("bdi")?.textContent) {
      const label = Object.assign(document.createElement("bdi"), { className: "own-name", textContent: name, title: document.body.dataset.ownName });
      label.dataset.keep = "";
      place.prepend(label);
    }
  }
}

function load() {
  take(() => localStorage.getItem(storageKey));
  if (location.hash.startsWith(marker)) {
    take(() => decodeURIComponent(location.hash.slice(marker.length)));
    save();
    // A reader who shares the page's address must not share the names.
    history.replaceState(null, "", location.pathname + location.search);
  }
  show();
}

/** The server does not know these names, so a filter sends the address. */
function replaceOwnNames({ target }) {
  for (const field of target.querySelectorAll("input[name=counterparty], input[name=shop]")) {
    const named = [...ownNames].filter(([, name]) => name.toLowerCase() === field.value.trim().toLowerCase());
    if (named.length === 1) {
      field.value = named[0][0];
    }
  }
}

export function showOwnNames() {
  load();
  addEventListener("hashchange", load);
  document.addEventListener("refreshed", show);
  document.addEventListener("submit", replaceOwnNames);
  forget.addEventListener("click", () => {
    ownNames.clear();
    save();
    show();
  });
}
