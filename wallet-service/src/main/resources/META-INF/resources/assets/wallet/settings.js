// A wallet's names, accounts and limits.
import { call, explain, get, post } from "./api.js";
import { announce, ask, copy, fillList, once, say, setShort, setText } from "./dom.js";
import { amountProblem, coins, parseCoins } from "./money.js";
import { labelOf, nameOf, resolve } from "./names.js";
import { status } from "./network.js";

const LIMITS = ["maxTransfer", "maxDay", "approvalAbove"];

export async function settingsView(id) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-settings");
  const [wallet, policy] = await Promise.all([get(path), get(`${path}/policy`)]);
  parts.back.href = `#${path}`;
  showWallet(parts, wallet, path);
  showPolicy(parts, policy);
  parts.label.value = wallet.label;
  parts.add.hidden = wallet.watchOnly;
  parts.policy.hidden = wallet.watchOnly;
  submits(parts.rename, parts.renameError, async () => {
    const renamed = await call("PATCH", path, JSON.stringify({ label: parts.label.value.trim() }));
    setText(parts.wallet, renamed.label);
  });
  parts.noApprover.hidden = await hasOtherApprover();
  // Without API keys all callers are one person. An existing limit can still be removed.
  parts.approvalAbove.disabled = status().access === "loopback" && policy.approvalAbove === undefined;
  let limited = policy.recipients.length > 0;
  submits(parts.policy, parts.policyError, async () => {
    const wanted = policyOf(parts);
    const opens = limited && !parts.recipients.value.trim();
    if (opens && !(await ask(say("policyOpenAsk"), say("policyOpenHelp"), say("policyOpen")))) {
      return false;
    }
    const set = await call("PUT", `${path}/policy`, wanted);
    limited = set.recipients.length > 0;
    showPolicy(parts, set);
    return true;
  });
  parts.add.addEventListener("click", () =>
    once(parts.add, async () => {
      try {
        await post(`${path}/accounts`);
        showWallet(parts, await get(path), path);
        announce(say("accountAdded"));
      } catch (failure) {
        explain(parts.accountsError, failure);
      }
    }),
  );
  parts.search.addEventListener("click", () =>
    once(parts.search, async () => {
      try {
        await post("/received/search");
        announce(say("searchBegun"));
      } catch (failure) {
        explain(parts.accountsError, failure);
      }
    }),
  );
  return { root: parts.root };
}

/** Only administrators can list keys. Other callers cannot change limits, so they need no warning. */
async function hasOtherApprover() {
  const approves = (key) =>
    ["approver", "admin"].includes(key.role) && !key.revokedAtMillis && `key:${key.name}` !== status().caller;
  return get("/keys").then(({ keys }) => keys.some(approves), () => true);
}

/** Does the work of a form when it is sent, and says so; false as its result means that the reader changed their mind. */
function submits(form, error, work) {
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    once(form.querySelector("button"), async () => {
      error.replaceChildren();
      try {
        if ((await work()) !== false) {
          announce(say("saved"));
        }
      } catch (failure) {
        explain(error, failure);
      }
    });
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
    submits(item.root.querySelector("form"), parts.accountsError, () =>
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
        throw new Error(say(amountProblem(parts[limit].value)));
      }
      fields.push(`"${limit}":${mon}`);
    }
  }
  const recipients = parts.recipients.value
    .split("\n")
    .flatMap((line) => resolve(line).address ?? line.split(/[\s,]+/))
    .filter(Boolean);
  if (recipients.length > 0) {
    fields.push(`"recipients":${JSON.stringify(recipients)}`);
  }
  return `{${fields.join()}}`;
}
