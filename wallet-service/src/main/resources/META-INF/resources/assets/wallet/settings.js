// A wallet's names, accounts and limits.
import { isSignedIn } from "../session.js";
import { call, DISTINCT_NAME, get, post, query } from "./api.js";
import { loadHoldings } from "./asset/catalog.js";
import { LIMITS, assetLimitsOf } from "./asset/limits.js";
import { attempt, endAttempt, newSince } from "./attempts.js";
import { announce, ask, copy, fillList, say, setOptional, setShort, setText } from "./dom.js";
import { clicks, submits } from "./forms.js";
import { amountProblem, coins, exact, parseCoins, sentence } from "./money.js";
import { getNamed, labelOf, learnNames, learnTexts, nameOf, resolve } from "./names.js";
import { hasAssets, hasRole, status, symbol } from "./network.js";

export async function settingsView(id) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-settings");
  const [wallet, policy] = await Promise.all([get(path), getNamed(`${path}/policy`)]);
  parts.back.href = `#${path}`;
  showWallet(parts, wallet, path);
  parts.label.value = wallet.label;
  parts.label.readOnly = !mayRename();
  parts.add.hidden = wallet.watchOnly;
  parts.policy.hidden = wallet.watchOnly;
  saves(parts.rename, parts.renameError, async () => {
    const renamed = await call("PATCH", path, JSON.stringify({ label: parts.label.value.trim() }), DISTINCT_NAME);
    setText(parts.wallet, renamed.label);
  });
  setOptional(parts.reference, wallet.reference && say("referenceIs", wallet.reference));
  await offerPolicy(parts, path, policy);
  clicks(parts.add, parts.accountsError, async () => {
    await addAccount(path);
    showWallet(parts, await get(path), path);
    announce(say("accountAdded"));
  });
  clicks(parts.search, parts.accountsError, async () => {
    await post("/received/search");
    announce(say("searchBegun"));
  });
  clicks(parts.erase, parts.eraseError, () => erase(path));
  return { root: parts.root };
}

function mayRename() {
  return hasRole("spender") && !status().limited;
}

/** An attempt without an answer may have added the account already. */
async function addAccount(path) {
  const accounts = `${path}/accounts`;
  const indexes = (await get(path)).accounts.map(({ index }) => index);
  if (newSince(accounts, indexes).length > 0) {
    endAttempt(accounts);
  } else {
    await attempt(accounts, indexes, () => post(accounts));
  }
}

async function erase(path) {
  const [wallet, { cards }, holdings] = await Promise.all([get(path), get(`${path}/cards`), loadHoldings(path)]);
  const valid = cards.filter((card) => !card.revokedAtMillis).length;
  const funds = [[BigInt(wallet.balance ?? 0), symbol()], ...holdings.map((holding) => [exact(holding.quantity), holding.symbol])]
    .filter(([amount]) => amount > 0n)
    .map(([amount, unit]) => sentence(amount, unit));
  const warnings = [valid > 0 && say("eraseCards", valid), funds.length > 0 && say("eraseFunds", funds.join(", ")), say("eraseForGood")];
  if (await ask(say("eraseAsk", wallet.label), warnings.filter(Boolean).join(" "), say("eraseNow"))) {
    await call("DELETE", `${path}/name`);
    announce(say("erased"));
    location.hash = `#${path}`;
  }
}

async function offerPolicy(parts, path, first) {
  let policy = first;
  parts.noApprover.hidden = !hasRole("admin") || (await hasOtherApprover());
  // Without API keys all callers are one person. An existing limit can still be removed.
  parts.approvalAbove.disabled = status().access === "loopback" && policy.approvalAbove === undefined;
  parts.assetLimit = await assetLimitsOf(parts, path);
  showPolicy(parts, policy);
  parts.readOnly.hidden = hasRole("admin");
  parts.policy.querySelectorAll("input, textarea").forEach((field) => (field.readOnly = !hasRole("admin")));
  saves(parts.policy, parts.policyError, async () => {
    await learnTexts(parts.recipients.value.split("\n"));
    const wanted = policyOf(parts);
    const opens = policy.recipients.length > 0 && !parts.recipients.value.trim();
    const unlimited = policy.assets?.length > 0 && wanted === '{"assets":[]}';
    const help = unlimited ? "policyUnlimitedHelp" : "policyOpenHelp";
    if ((opens || unlimited) && !(await ask(say("policyOpenAsk"), say(help), say("policyOpen")))) {
      return false;
    }
    policy = await call("PUT", `${path}/policy${query({ unlimited: unlimited || undefined })}`, wanted);
    await learnNames(policy);
    showPolicy(parts, policy);
    return true;
  });
}

/** People who have signed in have no keys. */
async function hasOtherApprover() {
  const approves = (key) =>
    ["approver", "admin"].includes(key.role) && !key.revokedAtMillis && `key:${key.name}` !== status().caller;
  return isSignedIn || get("/keys").then(({ keys }) => keys.some(approves), () => true);
}

/** Does the work of a form when it is sent, and says so; false as its result means that the reader changed their mind. */
function saves(form, error, work) {
  submits(form, error, async () => {
    if ((await work()) !== false) {
      announce(say("saved"));
    }
  });
}

function showWallet(parts, wallet, path) {
  setText(parts.wallet, labelOf(wallet));
  const make = (account) => {
    const item = copy("item-named");
    const name = say("accountNumber", account.index);
    item.label.setAttribute("aria-label", name);
    item.label.placeholder = name;
    item.label.value = account.label ?? "";
    item.label.readOnly = !mayRename();
    saves(item.root.querySelector("form"), parts.accountsError, () =>
      call("PATCH", `${path}/accounts/${account.index}`, JSON.stringify({ label: item.label.value.trim() })),
    );
    return item;
  };
  fillList(parts.accounts, wallet.accounts, (account) => account.index, make, (item, account) =>
    setShort(item.address, account.address),
  );
}

function showPolicy(parts, policy) {
  for (const limit of LIMITS) {
    parts[limit].value = policy[limit] === undefined ? "" : coins(policy[limit]);
  }
  parts.assetLimit.show(policy.assets ?? []);
  parts.recipients.value = (policy.recipients ?? []).join("\n");
  setText(parts.recipientNames, (policy.recipients ?? []).map(nameOf).filter(Boolean).join(" · "));
}

/** The policy as JSON, written by hand because its integers may be longer than a float holds. */
function policyOf(parts) {
  const fields = [];
  for (const limit of LIMITS) {
    if (parts[limit].value.trim()) {
      const mon = parseCoins(parts[limit].value);
      if (mon === null) {
        parts[limit].focus();
        throw new Error(say(...amountProblem(parts[limit].value)));
      }
      fields.push(`"${limit}":${mon}`);
    }
  }
  const recipients = parts.recipients.value.split("\n").flatMap((line, index) => recipientsOf(line, index + 1));
  if (recipients.length > 0) {
    fields.push(`"recipients":${JSON.stringify(recipients)}`);
  }
  if (hasAssets()) {
    fields.push(`"assets":${JSON.stringify(parts.assetLimit.read())}`);
  }
  return `{${fields.join()}}`;
}

/** A line has one name, or any number of addresses. */
function recipientsOf(line, number) {
  const whole = resolve(line);
  const words = line.split(/[\s,]+/).filter(Boolean);
  // The words of a mistyped name must not count as other people's names.
  const addresses = whole.address ? [whole.address] : words.map((word) => (resolve(word).address === word.toLowerCase() ? word : undefined));
  if (addresses.includes(undefined)) {
    throw new Error(say("policyRecipientWrong", number, say(whole.problem)));
  }
  return addresses;
}
