// What every page does: stays fresh, lets ages grow, switches colours, copies hashes. Without it the page is whole.
import { keepAges } from "./ages.js";
import { offerCopies } from "./copy.js";
import { offerDownloads } from "./downloads.js";
import { keepFresh } from "./fresh.js";
import { showOwnNames } from "./names.js";
import { offerSuggestions } from "./search.js";
import { showSession } from "./session.js";
import { offerThemes } from "./theme.js";

showSession();
offerThemes();
offerCopies();
offerDownloads();
offerSuggestions();
showOwnNames();
keepAges();
keepFresh();

document.addEventListener("keydown", (event) => {
  const typing = event.target.closest?.("input, select, textarea");
  if (event.key === "/" && !typing && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    document.querySelector(".search input")?.focus();
  }
});
