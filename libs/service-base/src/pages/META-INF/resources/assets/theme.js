// Switches the colours at once. A cookie lets the server write the next page in the same theme.
const year = 365 * 24 * 3600;

function choose(theme, group) {
  document.cookie = `rensa-theme=${theme}; path=/; max-age=${year}; samesite=lax`;
  if (theme === "system") {
    delete document.documentElement.dataset.theme;
  } else {
    document.documentElement.dataset.theme = theme;
  }
  for (const button of group.querySelectorAll("button")) {
    button.setAttribute("aria-pressed", String(button.value === theme));
  }
  document.dispatchEvent(new Event("recoloured"));
}

export function offerThemes() {
  const group = document.querySelector(".themes");
  group.addEventListener("click", (event) => {
    const button = event.target.closest("button");
    if (button) {
      // The explorer's buttons are in a form, which does the same without scripts.
      event.preventDefault();
      choose(button.value, group);
    }
  });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
    document.dispatchEvent(new Event("recoloured"));
  });
}

/** The value of a colour token of theme.css, as the page shows it now. */
export function colour(token) {
  const probe = document.createElement("i");
  probe.style.color = `var(${token})`;
  probe.hidden = true;
  document.body.append(probe);
  const value = getComputedStyle(probe).color;
  probe.remove();
  return value;
}

/** Whether the reader asked for less motion. */
export function calm() {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}
