// The joint accounts of a wallet, its own signer line, and the form that adds an account.
import { explain, get, post } from "../api.js";
import { copy, copyText, fillList, say, setText } from "../dom.js";
import { focusInvalid, forgiveEdits, judge, submits } from "../forms.js";
import { show } from "../money.js";
import { labelOf } from "../names.js";
import { status, symbol } from "../network.js";

/**
 * @import { Account, Schemas } from "./terms.js"
 *
 * @typedef {Record<"root" | "wallet" | "list" | "own" | "line" | "lineError" | "copyLine" | "requiredField" | "error", HTMLElement>
 *   & Record<"name" | "required", HTMLInputElement>
 *   & {back: HTMLAnchorElement, form: HTMLFormElement, lines: HTMLTextAreaElement}} Parts
 */

/** @param {string} id of the wallet */
export async function jointAccountsView(id) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  /** @type {Parts} */
  const parts = copy("view-joint-accounts");
  setText(parts.wallet, labelOf(await get(path)));
  parts.back.href = `#${path}`;
  const refresh = async () => {
    const accounts = await loadJointAccounts();
    fillJointAccounts(
      parts.list,
      accounts.filter(({ walletId }) => walletId === id),
    );
  };
  try {
    const { line } = await get(`${path}/signer`);
    setText(parts.line, line);
    parts.own.hidden = false;
    parts.copyLine.addEventListener("click", () => copyText(line));
  } catch (failure) {
    explain(parts.lineError, failure);
  }
  parts.lines.addEventListener("input", () => {
    parts.requiredField.hidden = !linesOf(parts.lines.value).every(
      (line) => line.includes("=") && !line.startsWith("{"),
    );
  });
  forgiveEdits(parts.form);
  submits(parts.form, parts.error, async () => {
    const body = read(parts);
    if (body) {
      location.hash = pageOf(await post(`${path}/joint-accounts`, body));
    } else {
      focusInvalid(parts.form);
    }
  });
  await refresh();
  return { root: parts.root, refresh, poll: refresh };
}

/** @returns {Promise<Account[]>} */
export async function loadJointAccounts() {
  return (await get("/joint-accounts")).accounts;
}

/**
 * @param {HTMLElement} list
 * @param {Account[]} accounts
 */
export function fillJointAccounts(list, accounts) {
  const fill = (/** @type {Record<string, HTMLAnchorElement>} */ item, /** @type {Account} */ account) => {
    setText(item.name, account.name);
    item.name.href = pageOf(account);
    show(item.balance, account.balance, symbol());
    setText(item.policy, say("jointPolicy", account.required, account.signers.length));
  };
  fillList(list, accounts, pageOf, () => copy("item-joint-account"), fill);
}

/** @param {Pick<Account, "walletId" | "address">} account */
export function pageOf({ walletId, address }) {
  return `#/wallets/${encodeURIComponent(walletId)}/joint/${address}`;
}

/** @param {string} text */
export function linesOf(text) {
  return text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);
}

/**
 * Reads signer lines, an address with or without them, or the content of an account file.
 *
 * @param {Parts} parts
 * @returns {Schemas["NewJointAccount"] | undefined}
 */
function read(parts) {
  const name = parts.name.value.trim();
  const lines = linesOf(parts.lines.value);
  if (
    ![
      judge(parts.name, name ? "" : say("nameMissing")),
      judge(parts.lines, lines.length > 0 ? "" : say("jointLinesMissing")),
    ].every(Boolean)
  ) {
    return undefined;
  }
  if (lines[0].startsWith("{")) {
    const file = accountFile(parts.lines.value);
    const isUsable = judge(parts.lines, file?.networkHash === status().network?.hash ? "" : say("jointFileWrong"));
    return isUsable ? { name, address: file.address, required: file.required, signers: file.signers } : undefined;
  }
  const [address, second] = lines.filter((line) => !line.includes("="));
  const signers = lines.filter((line) => line.includes("="));
  if (!judge(parts.lines, second ? say("jointLinesMissing") : "")) {
    return undefined;
  }
  if (address) {
    return { name, address, signers };
  }
  const required = readRequired(parts.required, signers.length);
  return required ? { name, required, signers } : undefined;
}

/** @param {string} text */
function accountFile(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * How many of the signers must sign, or undefined after marking the field as invalid.
 *
 * @param {HTMLInputElement} field
 * @param {number} count
 */
export function readRequired(field, count) {
  const required = Number(field.value);
  const isValid = Number.isInteger(required) && required >= 1 && required <= count;
  return judge(field, isValid ? "" : say("jointRequiredWrong", count)) ? required : undefined;
}
