// Browsers say little or nothing when a download fails. A link with data-failed shows that text instead.

/** The browser has begun to save the file by then. */
const keepMillis = 60_000;

/**
 * @param {HTMLAnchorElement} link
 * @returns {Promise<void>}
 */
async function download(link) {
  link.parentElement?.querySelector(".trouble")?.remove();
  const file = await fetch(link.href)
    .then((answer) => (answer.ok ? answer.blob() : undefined))
    .catch(() => undefined);
  if (file) {
    const href = URL.createObjectURL(file);
    Object.assign(document.createElement("a"), { href, download: link.download }).click();
    setTimeout(() => URL.revokeObjectURL(href), keepMillis);
    return;
  }
  const message = document.createElement("p");
  message.className = "trouble";
  message.textContent = link.getAttribute("data-failed");
  message.setAttribute("role", "alert");
  message.setAttribute("data-keep", "");
  link.parentElement?.append(message);
}

/** @returns {void} */
export function offerDownloads() {
  document.addEventListener("click", (event) => {
    const link = event.target instanceof Element ? event.target.closest("a[data-failed]") : null;
    if (link instanceof HTMLAnchorElement) {
      event.preventDefault();
      void download(link);
    }
  });
}
