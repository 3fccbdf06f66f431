// The cards of a wallet, and signing up a customer.
import { imageOf } from "../card/texts.js";
import { call, get, post } from "./api.js";
import { createSecret, endAttempt } from "./attempts.js";
import { announce, ask, copy, copyText, fillList, say, setOptional, setText, timeText } from "./dom.js";
import { clicks, submits } from "./forms.js";
import { isErased, labelOf } from "./names.js";
import { addressOf } from "./place.js";
import { findByReference } from "./references.js";
import { showUntilDone } from "./secret.js";

const SIGN_UP = "rensa.sign-up";

export async function cardsView(id) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-cards");
  const wallet = await get(path);
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  const refresh = async () => {
    const { cards } = await get(`${path}/cards`);
    parts.empty.hidden = cards.length > 0;
    parts.lost.hidden = cards.every((card) => card.revokedAtMillis);
    fillList(parts.list, cards, (card) => card.id, (card) => makeItem(card, path, parts, refresh), fillItem);
  };
  const issue = async (isLost) => {
    if (isErased(await get(path)) && !(await ask(say("cardErasedAsk"), say("cardErasedHelp"), say("customerCreate")))) {
      return;
    }
    const card = await createCard(`${path}/cards`, isLost);
    if (card) {
      await showCard(card, wallet.label);
    }
    await refresh();
  };
  clicks(parts.add, parts.error, () => issue(false));
  clicks(parts.lost, parts.error, async () => {
    if (await ask(say("cardLostAsk", wallet.label), say("cardLostHelp"), say("cardLost"))) {
      await issue(true);
    }
  });
  await refresh();
  return { root: parts.root, refresh };
}

/** Nothing if the reader has declined. A replacement revokes all cards, so it can simply be repeated. */
async function createCard(path, isLost) {
  if (isLost) {
    endAttempt(path);
    return post(`${path}/lost`);
  }
  return createSecret(path, path, (await get(path)).cards, () => post(path));
}

function makeItem(card, path, parts, refresh) {
  const item = copy("item-card");
  item.revoke.setAttribute("aria-label", `${item.revoke.textContent}: ${timeText(card.createdAtMillis)}`);
  clicks(item.revoke, parts.error, async () => {
    if (await ask(say("cardRevokeAsk"), say("cardRevokeHelp"), say("revoke"))) {
      await call("DELETE", `${path}/cards/${encodeURIComponent(card.id)}`);
      announce(say("saved"));
      await refresh();
    }
  });
  return item;
}

function fillItem(item, { createdAtMillis, revokedAtMillis }) {
  setText(item.made, say("cardMade", timeText(createdAtMillis)));
  setText(item.state, say(revokedAtMillis ? "cardStopped" : "cardValid"));
  item.state.className = `chip ${revokedAtMillis ? "bad" : "good"}`;
  setOptional(item.revoked, revokedAtMillis && say("cardStoppedAt", timeText(revokedAtMillis)));
  item.revoke.hidden = Boolean(revokedAtMillis);
}

/** Creates a wallet with a card. It makes only calls that an enroller may make. */
export function customerView() {
  const parts = copy("view-customer");
  const showUnfinished = () => {
    const unfinished = unfinishedSignUp();
    setOptional(parts.unfinished, unfinished && say("customerUnfinished", unfinished.label, unfinished.reference));
  };
  const { label = "", given = "" } = unfinishedSignUp() ?? {};
  parts.label.value = label;
  parts.reference.value = given;
  showUnfinished();
  submits(parts.form, parts.error, () => serve(parts).finally(showUnfinished));
  return { root: parts.root };
}

/** The sign-up that may have stored a customer, but has shown no card. */
function unfinishedSignUp() {
  return JSON.parse(sessionStorage.getItem(SIGN_UP));
}

async function serve(parts) {
  const [label, given, isLost] = [parts.label.value.trim(), parts.reference.value.trim(), parts.lost.checked];
  if (!label) {
    throw new Error(say("nameMissing"));
  }
  if (isLost && !given) {
    throw new Error(say("customerNumberMissing"));
  }
  // A repetition must not create a second wallet, so a made-up reference stays until the card is shown.
  const earlier = unfinishedSignUp();
  const isRepeated = earlier?.label === label && earlier.given === given;
  const reference = isRepeated ? earlier.reference : given || newReference();
  sessionStorage.removeItem(SIGN_UP);
  if (!isLost) {
    sessionStorage.setItem(SIGN_UP, JSON.stringify({ label, given, reference }));
  }
  const wallet = await signUp(label, reference, isLost).catch((failure) => {
    if (!failure.unsure && !isRepeated) {
      sessionStorage.removeItem(SIGN_UP);
    }
    throw failure;
  });
  if (wallet.returned && !(await ask(say("customerReturnedAsk"), say("customerReturnedHelp"), say("customerCreate")))) {
    sessionStorage.removeItem(SIGN_UP);
    return;
  }
  const cards = `/wallets/${encodeURIComponent(wallet.id)}/cards`;
  if (isLost && !wallet.returned && (await get(cards)).cards.length === 0) {
    throw new Error(say("customerWithoutCard"));
  }
  const card = await createCard(cards, isLost);
  if (card) {
    sessionStorage.removeItem(SIGN_UP);
    await showCard(card, `${label} (${wallet.reference})`);
    parts.form.reset();
  }
}

/** Finds or creates the customer. A lost card creates nobody, because its reference may be mistyped. */
async function signUp(label, typed, isLost) {
  const known = await findByReference(typed);
  if (isLost && !known) {
    throw new Error(say("customerUnknown"));
  }
  // A mistyped number must not open another customer's points.
  const requireSameName = (wallet) => {
    if (wallet.label.normalize("NFKC") !== label.normalize("NFKC")) {
      throw new Error(say("referenceTaken", wallet.label));
    }
    return wallet;
  };
  if (known) {
    requireSameName(known);
  }
  try {
    // A repetition completes an admission, and tells whether the customer has returned after a restore.
    return requireSameName(await post("/wallets?anyWidth=true&customer=true", { label, reference: typed }));
  } catch (failure) {
    // An administrator cannot repeat what the desk has created, but may give that customer a card.
    if (known && failure.code === "reference-taken") {
      return known;
    }
    throw failure;
  }
}

/** Only the reference finds a customer's points after a restore, so every customer gets one. The card shows it. */
function newReference() {
  return Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => String(part % 10000).padStart(4, "0")).join("-");
}

/** The view for a key that cannot read the wallet's status: that of an enroller, or of a till. */
export async function narrowRoleView() {
  try {
    await get("/tills/current");
  } catch (failure) {
    if (failure.code === "role-missing") {
      return customerView();
    }
    throw failure;
  }
  return { root: copy("view-till-key").root };
}

/** Shows a new card until its reader has passed it on. Escape does not lose it by accident. */
function showCard({ code, link, publicLink, qr }, label) {
  const parts = copy("dialog-card");
  const address = publicLink ?? addressOf(`/${link}`);
  setText(parts.label, label);
  setText(parts.code, code);
  parts.qr.src = imageOf(qr);
  parts.open.href = address;
  parts.copy.addEventListener("click", () => copyText(address));
  parts.print.addEventListener("click", () => print());
  return showUntilDone(parts);
}
