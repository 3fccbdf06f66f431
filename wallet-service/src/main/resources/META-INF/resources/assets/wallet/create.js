// A new wallet: fresh words, words that exist, or addresses to watch. Fresh words are held in this view's memory alone.
import { DISTINCT_NAME, explain, get, post, query } from "./api.js";
import { announce, ask, copy, once, say } from "./dom.js";
import { status } from "./network.js";
import { findByReference } from "./references.js";

const WORDS_ASKED = 3;

export async function createView(chosen = "fresh") {
  const parts = copy("view-create");
  const view = { root: parts.root };
  parts.form.elements.kind.value = chosen;
  const showKind = () => {
    const kind = parts.form.elements.kind.value;
    for (const field of parts.form.querySelectorAll("[data-for]")) {
      field.hidden = !field.dataset.for.split(" ").includes(kind);
    }
  };
  parts.kinds.addEventListener("change", showKind);
  parts.form.addEventListener("submit", (event) => {
    event.preventDefault();
    once(parts.submit, () => make(parts, view));
  });
  showKind();
  return view;
}

async function make(parts, view) {
  parts.error.replaceChildren();
  const request = read(parts);
  if (typeof request === "string") {
    parts.error.textContent = request;
    return;
  }
  const reference = parts.reference.value.trim() || undefined;
  if (request.words && request.passphrase && !reference) {
    parts.error.textContent = say("passphraseNeedsReference");
    parts.reference.closest("details").open = true;
    parts.reference.focus();
    return;
  }
  let wallet;
  try {
    const unanswered = await findUnanswered(view, request.label);
    if (unanswered) {
      if (await ask(say("walletMadeBefore", unanswered.label), request.words ? say("walletWordsLost") : "", say("walletOpen"))) {
        location.hash = `#/wallets/${encodeURIComponent(unanswered.id)}`;
      }
      return;
    }
    // The API answers a known reference with its wallet, which would look like a new one here.
    const existing = reference && (await findByReference(reference));
    if (existing) {
      throw new Error(say("referenceTaken", existing.label));
    }
    wallet = await post(reference ? "/wallets?anyWidth=true" : "/wallets", { ...request, reference }, DISTINCT_NAME);
  } catch (failure) {
    if (view.attempt) {
      view.attempt.isUnanswered ||= Boolean(failure.unsure);
    }
    explain(parts.error, failure);
    return;
  }
  parts.form.reset();
  if (wallet.returned) {
    announce(say("walletReturned"));
    location.hash = `#/wallets/${encodeURIComponent(wallet.id)}`;
  } else if (wallet.mnemonic) {
    showWords(view, parts.root, wallet);
  } else {
    announce(say("walletMade"));
    location.hash = `#/wallets/${encodeURIComponent(wallet.id)}`;
  }
}

/** The wallet that an attempt without an answer has created: one with this name that did not exist before it. */
async function findUnanswered(view, label) {
  const { wallets } = await get(`/wallets${query({ label })}`);
  if (view.attempt?.isUnanswered && view.attempt.label === label) {
    return wallets.find(({ id }) => !view.attempt.earlier.includes(id));
  }
  view.attempt = { label, earlier: wallets.map(({ id }) => id), isUnanswered: false };
  return undefined;
}

/** The request, or what is missing in it. */
function read(parts) {
  const label = parts.label.value.trim();
  if (!label) {
    parts.label.focus();
    return say("labelMissing");
  }
  const passphrase = parts.passphrase.value ? { passphrase: parts.passphrase.value } : {};
  switch (parts.form.elements.kind.value) {
    case "fresh":
      return { label, words: Number(parts.form.elements.words.value), ...passphrase };
    case "import": {
      const mnemonic = parts.mnemonic.value.trim();
      return mnemonic ? { label, mnemonic, ...passphrase } : say("wordsMissing");
    }
    default: {
      const addresses = parts.addresses.value.split(/[\s,]+/).filter(Boolean);
      return addresses.length ? { label, addresses } : say("addressesMissing");
    }
  }
}

/** Shows the words in place of the form, and asks for some of them. On a test network, the user can skip that. */
function showWords(view, form, wallet) {
  const words = wallet.mnemonic.split(" ");
  const parts = copy("view-words");
  const warn = (event) => event.preventDefault();
  const leave = () => {
    removeEventListener("beforeunload", warn);
    view.mayLeave = undefined;
  };
  const openWallet = (message) => {
    leave();
    announce(say(message));
    location.hash = `#/wallets/${encodeURIComponent(wallet.id)}`;
  };
  const isTestNetwork = Boolean(status().faucetAddress);
  parts.optional.hidden = !isTestNetwork;
  parts.next.classList.toggle("secondary", isTestNetwork);
  parts.skip.addEventListener("click", () => openWallet("walletMade"));
  parts.words.append(
    ...words.map((word) => {
      const item = document.createElement("li");
      item.textContent = word;
      return item;
    }),
  );
  addEventListener("beforeunload", warn);
  view.mayLeave = async () => {
    const sure = await ask(say("wordsLeave"), say("wordsLeaveHelp"), say("leave"));
    if (sure) {
      leave();
    }
    return sure;
  };
  parts.next.addEventListener("click", () => askForWords(parts, words.length));
  parts.again.addEventListener("click", () => {
    parts.ask.hidden = true;
    parts.show.hidden = false;
  });
  parts.ask.addEventListener("submit", (event) => {
    event.preventDefault();
    const wrong = [...parts.asked.querySelectorAll("input")].find(
      (input) => input.value.normalize("NFKC").trim().toLowerCase() !== words[Number(input.dataset.at)],
    );
    if (wrong) {
      parts.error.textContent = say("wordsWrong", Number(wrong.dataset.at) + 1);
      wrong.focus();
      return;
    }
    openWallet("wordsDone");
  });
  form.replaceWith(parts.root);
  const heading = parts.root.querySelector("h1");
  heading.tabIndex = -1;
  heading.focus();
}

function askForWords(parts, count) {
  parts.asked.replaceChildren(
    ...choose(count).map((at) => {
      const item = copy("item-asked");
      item.word.id = `word-${at}`;
      item.word.dataset.at = at;
      item.label.htmlFor = item.word.id;
      item.label.textContent = say("wordNumber", at + 1);
      return item.root;
    }),
  );
  parts.error.textContent = "";
  parts.show.hidden = true;
  parts.ask.hidden = false;
  parts.asked.querySelector("input").focus();
}

function choose(count) {
  const places = new Set();
  while (places.size < WORDS_ASKED) {
    places.add(crypto.getRandomValues(new Uint32Array(1))[0] % count);
  }
  return [...places].sort((a, b) => a - b);
}
