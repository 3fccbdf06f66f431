// Updates a part of the page with idiomorph, so that focus, scrolling and motion stay. An element is known by its id or
// data-key. An element with data-keep belongs to a script and is left alone.
import { Idiomorph } from "./libraries/idiomorph.min.js";

let kept = 0;

const callbacks = {
  beforeNodeRemoved: (node) => !node.hasAttribute?.("data-keep"),
  afterNodeAdded: (node) => node.id && node.classList.add("fresh"),
  beforeAttributeUpdated: (name, element, change) => !isReadersChoice(name, element, change),
};

/** Opened details and typed text stay. */
function isReadersChoice(attribute, element, change) {
  return (attribute === "open" && change === "remove") || (attribute === "value" && element.matches("input:not([type=hidden])"));
}

/** Idiomorph knows elements only by their ids, and a key is unique only among its neighbours. */
function nameKeys(root) {
  const uses = new Map();
  for (const element of root.querySelectorAll("[data-key]:not([id])")) {
    const name = `${element.closest("[id]").id}/${element.dataset.key}`;
    uses.set(name, (uses.get(name) ?? 0) + 1);
    element.id = `${name}/${uses.get(name)}`;
  }
}

/** Turns one element into another with the same id. */
export function morph(from, to) {
  // With an id that the new page lacks, an element is never reused for other content.
  from.querySelectorAll("[data-keep]:not([id])").forEach((element) => (element.id = `kept-${++kept}`));
  to.querySelectorAll("[data-keep]").forEach((element) => element.remove());
  nameKeys(from);
  nameKeys(to);
  Idiomorph.morph(from, to, { callbacks });
}
