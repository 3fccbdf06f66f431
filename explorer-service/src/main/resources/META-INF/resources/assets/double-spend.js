// Plays the double spend. The server runs each step and renders its caption. Each command returns the story's state.
import { command } from "./command.js";
import { refreshSoon } from "./fresh.js";

const pollMillis = 300;
/** Time to read a caption. */
const captionMillis = 5000;
const reconnectMillis = 60000;
const coinInViewMillis = 30000;
/** Identifies the automatic run; undefined while the reader takes the steps. */
let run;
let followCoinUntil = 0;

const wait = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

function setRun(value) {
  run = value;
  document.body.classList.toggle("playing", run !== undefined);
}

async function send(method, path, body) {
  let story = await command(method, path, body);
  refreshSoon();
  while (story.state === "running") {
    await wait(pollMillis);
    story = await command("GET", "lab/story");
  }
  followCoinUntil = Date.now() + coinInViewMillis;
  refreshSoon();
  return story;
}

/** The first step needs one chain, and the reader may have cut links before. */
async function reconnect() {
  await command("POST", "lab/heal");
  const deadline = Date.now() + reconnectMillis;
  while (Date.now() < deadline && (await command("GET", "agreement")).state !== "one") {
    await wait(pollMillis);
  }
}

export const begin = (plan) => send("POST", "lab/story", plan);

export async function play(plan) {
  if (run) {
    return {};
  }
  const own = Symbol();
  setRun(own);
  try {
    let story = await begin(plan);
    await reconnect();
    while (run === own && story.state === "ready") {
      story = await send("POST", "lab/story/next");
      await wait(story.state === "ready" ? captionMillis : 0);
    }
    return story;
  } finally {
    if (run === own) {
      pause();
    }
  }
}

export function pause() {
  setRun(undefined);
  return {};
}

export function next() {
  pause();
  return send("POST", "lab/story/next");
}

export function end() {
  pause();
  return send("DELETE", "lab/story");
}

// Miners resume after the last step, and their blocks would push the coin out of a narrow picture.
document.getElementById("drawing").addEventListener("transitionend", followCoin);
document.addEventListener("refreshed", followCoin);

function followCoin() {
  const chain = document.querySelector(".chain");
  if (!chain || !followCoinUntil) {
    return;
  }
  const block = chain.querySelector(".mined:has(.coin.payment)");
  const following = block && Date.now() < followCoinUntil;
  chain.scrollLeft = following ? chain.scrollLeft + block.getBoundingClientRect().left - chain.getBoundingClientRect().left - 16 : 0;
  followCoinUntil = following ? followCoinUntil : 0;
}

// Without access to the clipboard, the link opens the payment's page instead.
document.addEventListener("click", (event) => {
  const link = event.target.closest?.("#moment-link");
  if (link && navigator.clipboard) {
    event.preventDefault();
    navigator.clipboard.writeText(link.href).then(
      () => (link.textContent = document.body.dataset.copied),
      () => location.assign(link.href),
    );
  }
});
