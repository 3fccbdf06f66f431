// Suggests matches while the reader types. The arrow keys move between the field and the suggestions.
import { ownNames } from "./names.js";
import { addressOf } from "./place.js";

const pauseMillis = 200;
const mostSuggestions = 8;
const form = document.querySelector(".search");
const field = form.elements.q;
const list = document.getElementById("suggestions");
let timer;

function element(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

function suggestion({ kind, id, label, path, own }) {
  const name = element("bdi", { className: own ? "own-name" : "" }, label === id ? `${id.slice(0, 8)}…${id.slice(-6)}` : label);
  return element("li", {}, element("a", { href: addressOf(`.${path}`) }, name, element("small", {}, list.dataset[kind])));
}

function ownMatches(query) {
  return [...ownNames]
    .filter(([, name]) => query && name.toLowerCase().startsWith(query.toLowerCase()))
    .map(([id, label]) => ({ kind: "account", id, label, path: `/address/${id}`, own: true }));
}

/** The start of a private name is not sent to the server. */
async function find(query) {
  const own = { results: ownMatches(query) };
  if (!query || own.results.length > 0) {
    return own;
  }
  const answer = await fetch(addressOf(`api/search?q=${encodeURIComponent(query)}`)).catch(() => undefined);
  return answer?.ok ? answer.json() : own;
}

async function suggest() {
  const typed = field.value;
  const { results, addressProblem } = await find(typed.trim());
  if (typed === field.value) {
    list.replaceChildren(...(addressProblem ? [element("li", { className: "trouble" }, list.dataset.mistyped)] : results.slice(0, mostSuggestions).map(suggestion)));
    list.hidden = list.childElementCount === 0 || !form.contains(document.activeElement);
  }
}

function move(event) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (list.hidden || event.isComposing) {
    return;
  }
  if (step) {
    event.preventDefault();
    const stops = [field, ...list.querySelectorAll("a")];
    stops.at((stops.indexOf(document.activeElement) + step) % stops.length).focus();
  } else if (event.key === "Escape") {
    field.focus();
    list.hidden = true;
  }
}

export function offerSuggestions() {
  field.addEventListener("input", () => {
    clearTimeout(timer);
    timer = setTimeout(suggest, pauseMillis);
  });
  form.addEventListener("keydown", move);
  form.addEventListener("focusout", (event) => (list.hidden ||= !form.contains(event.relatedTarget)));
  // Safari does not focus a clicked link, so the list would close before the click.
  list.addEventListener("mousedown", (event) => event.preventDefault());
  form.addEventListener("submit", (event) => {
    const query = field.value.trim();
    const own = ownMatches(query).find(({ label }) => label.length === query.length);
    if (own) {
      event.preventDefault();
      location.assign(addressOf(`.${own.path}`));
    }
  });
}
