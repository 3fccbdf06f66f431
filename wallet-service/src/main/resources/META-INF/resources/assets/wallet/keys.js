// API keys: who may call, and what each may do.
import { nameOfActor } from "./actor.js";
import { call, explain, get, keepKey, post } from "./api.js";
import { createSecret } from "./attempts.js";
import { announce, ask, copy, fillList, once, say, setOptional, setText, timeText } from "./dom.js";
import { titlesOf } from "./names.js";
import { loadStatus, status } from "./network.js";
import { pickWallets } from "./picker.js";
import { addressOf } from "./place.js";
import { showSecret } from "./secret.js";
import { offerTill, tillScope } from "./till-key.js";

const ROLES = {
  reader: "roleReaderShort",
  spender: "roleSpenderShort",
  approver: "roleApproverShort",
  till: "roleTillShort",
  enroller: "roleEnrollerShort",
  admin: "roleAdminShort",
};

/** The roles that can be limited to some wallets. */
const LIMITABLE = ["reader", "spender", "approver"];

const MAX_NAMED = 3;

export async function keysView() {
  const parts = copy("view-keys");
  const titleOf = titlesOf();
  const refresh = async () => {
    const { keys } = await get("/keys");
    const scopes = await Promise.all(keys.map((key) => scopeOf(key, titleOf)));
    showKeys(parts, keys.map((key, at) => ({ ...key, scope: scopes[at] })), refresh);
  };
  parts.picker = await pickWallets(parts.wallets, { many: true });
  parts.readTill = await offerTill(parts);
  parts.role.addEventListener("change", () => showScope(parts));
  parts.form.addEventListener("submit", (event) => {
    event.preventDefault();
    once(parts.submit, () => make(parts, refresh));
  });
  await refresh();
  return { root: parts.root, refresh };
}

async function scopeOf({ wallets = [], shop, assets }, titleOf) {
  if (shop) {
    return tillScope(await titleOf(shop), assets);
  }
  const named = (await Promise.all(wallets.slice(0, MAX_NAMED).map(titleOf))).join(", ");
  const others = wallets.length - MAX_NAMED;
  return named && say("keyLimitedTo", others > 0 ? say("andMore", named, others) : named);
}

function showScope(parts) {
  parts.wallets.hidden = !LIMITABLE.includes(parts.role.value);
  parts.till.hidden = parts.role.value !== "till";
}

function showKeys(parts, keys, refresh) {
  const first = status().access === "loopback";
  parts.none.hidden = !first;
  // The first key is an administrator's: without one nobody could make or revoke others.
  for (const option of parts.role.options) {
    option.disabled = first && option.value !== "admin";
  }
  if (first) {
    parts.role.value = "admin";
  }
  showScope(parts);
  const make = (key) => makeItem(key, parts, refresh);
  const newest = [...keys].reverse();
  fillList(parts.list, newest, (key) => key.id, make, (item, key) => {
    setText(item.name, key.name);
    setText(item.role, say(ROLES[key.role]));
    setText(item.made, say("keyMade", timeText(key.createdAtMillis), nameOfActor(key.createdBy)));
    setOptional(item.scope, key.scope);
    const revoked = key.revokedAtMillis !== undefined;
    setOptional(item.revoked, revoked ? say("keyRevoked", timeText(key.revokedAtMillis), nameOfActor(key.revokedBy)) : "");
    item.revoke.hidden = revoked;
    item.role.className = `chip ${revoked ? "bad" : "good"}`;
  });
}

function makeItem(key, parts, refresh) {
  const item = copy("item-key");
  item.revoke.setAttribute("aria-label", `${item.revoke.textContent}: ${key.name}`);
  item.revoke.addEventListener("click", async () => {
    if (!(await ask(say("revokeAsk", key.name), say("revokeHelp"), say("revoke")))) {
      return;
    }
    parts.error.replaceChildren();
    try {
      await call("DELETE", `/keys/${encodeURIComponent(key.id)}`);
      announce(say("saved"));
    } catch (failure) {
      explain(parts.error, failure);
    }
    await refresh();
  });
  return item;
}

async function make(parts, refresh) {
  parts.error.replaceChildren();
  const name = parts.name.value.trim();
  if (!name) {
    parts.error.textContent = say("nameMissing");
    parts.name.focus();
    return;
  }
  const alone = status().access === "loopback";
  let key;
  try {
    const wallets = parts.wallets.hidden ? [] : parts.picker.chosen().map(({ id }) => id);
    const till = parts.till.hidden ? {} : parts.readTill();
    const body = { name, role: parts.role.value, ...(wallets.length > 0 && { wallets }), ...till };
    const namesakes = (await get("/keys")).keys.filter((each) => each.name === name);
    key = await createSecret(`key ${name}`, "/keys", namesakes, () => post("/keys", body));
  } catch (failure) {
    explain(parts.error, failure);
  }
  if (!key) {
    return;
  }
  parts.form.reset();
  parts.picker.clear();
  if (alone) {
    // From now on every call needs a key, and this tab would be shut out of what it is showing.
    keepKey(key.secret);
  }
  const help = key.role === "till" ? say("secretTillHelp", key.tillUrl ?? addressOf("/till")) : say("secretKeyHelp");
  await showSecret(key.secret, help, alone ? say("secretKeyKept") : "");
  await loadStatus();
  await refresh();
}
