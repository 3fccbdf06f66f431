// The wallet's public API. The key lives in this tab's session storage alone and travels in a header alone.
import { isSignedIn } from "../session.js";
import { timeoutSignal } from "../timeout.js";
import { say } from "./dom.js";
import { grouped } from "./money.js";
import { addressOf } from "./place.js";

const KEY = "rensa.api-key";
const header = document.documentElement.dataset.keyHeader;

/** Longer than the wallet itself waits before it says that it does not know. */
const LONGEST_MILLIS = 40_000;

/** Files are made and read for as long as it takes a slow disk. */
const FILE_MILLIS = 600_000;

/** Some browsers begin to read what is saved only after a while. */
const KEPT_MILLIS = 60_000;

/** The status of an answer that has no words on purpose. */
const NO_CONTENT = 204;

/** An integer of more digits than a float holds exactly, outside of strings. */
const TOKENS = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;
const EXACT_DIGITS = 15;

/** The headers of a call with a name that a person has typed. The wallet then refuses one that looks like another. */
export const DISTINCT_NAME = { Prefer: "names=distinct" };

/** The wallet's sentences for these codes are for programmers and operators. Their advice can be wrong on a page. */
const OWN_WORDS = { "no-node": "noNodeNow", "role-missing": "roleMissing" };

/** An answer that says no, as RFC 9457 writes it. */
export class Problem extends Error {
  constructor(status, document) {
    // The position of an operation helps programs. A form has only one or two, and the sentence names the asset.
    super(document.cause ?? document.detail ?? document.title ?? `HTTP ${status}`);
    this.status = status;
    this.code = document.code ?? "";
    /** `unpaid` or `key-used` if the wallet knows what became of all attempts of the request. */
    this.outcome = document.outcome;
    this.document = document;
  }

  /** Whether what was asked for may have happened all the same: a proxy on the way says no without knowing. */
  get unsure() {
    // The status of a standstill is 503, but the wallet has stored nothing.
    return (this.status >= 500 && this.code !== "standstill") || this.status === 408 || this.code === "";
  }
}

/** No answer at all. */
export class NoAnswer extends Error {
  get unsure() {
    return true;
  }
}

let keyOfPage = () => (isSignedIn ? null : sessionStorage.getItem(KEY));

export function apiKey() {
  return keyOfPage();
}

/** For the other pages, which must not send a key that the wallet's page has left in this tab. */
export function takeKeyFrom(source) {
  keyOfPage = source;
}

export function keepKey(key) {
  if (key) {
    sessionStorage.setItem(KEY, key);
  } else {
    sessionStorage.removeItem(KEY);
  }
}

/** The headers of every call. They say who asks. */
export function commonHeaders() {
  return apiKey() ? { [header]: apiKey() } : {};
}

/** The query of a URL with the parameters that have a value. */
export function query(parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== null && value !== "");
  return given.length > 0 ? `?${new URLSearchParams(given)}` : "";
}

export function get(path) {
  return call("GET", path);
}

export function post(path, body, headers) {
  return call("POST", path, body === undefined ? undefined : JSON.stringify(body), headers);
}

/** Calls the API with a body that is JSON already, or what the headers say. */
export async function call(method, path, body, headers = {}) {
  const type = body === undefined ? {} : { "Content-Type": "application/json" };
  const read = async (answer) => {
    const content = answer.status === NO_CONTENT ? null : readExact(await answer.text());
    return answer.headers.get("Idempotency-Replayed") === "true" ? { ...content, repeated: true } : content;
  };
  return ask(method, path, body, { ...type, ...headers }, LONGEST_MILLIS, read);
}

/** Asks for a file. */
export function download(path, body) {
  const headers = { "Content-Type": "application/json", Accept: "application/octet-stream, application/problem+json" };
  return ask("POST", path, JSON.stringify(body), headers, FILE_MILLIS, (answer) => answer.blob());
}

/** Saves the answer of a call as a file, by default under the name that the wallet gives it. */
export async function saveAnswer(path, name) {
  const read = async (answer) => [await answer.blob(), /filename="([^"]+)"/.exec(answer.headers.get("Content-Disposition"))?.[1]];
  const [file, given] = await ask("GET", path, undefined, { Accept: "*/*" }, FILE_MILLIS, read);
  saveFile(file, name ?? given);
}

export function saveFile(file, name) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEPT_MILLIS);
}

/** Sends a form with a file in it; the browser says where its parts end. */
export async function upload(path, form) {
  return ask("POST", path, form, {}, FILE_MILLIS, async (answer) => readExact(await answer.text()));
}

async function ask(method, path, body, headers, millis, read) {
  let answer, content;
  try {
    answer = await fetch(addressOf(path), {
      method,
      body,
      headers: { Accept: "application/json", ...commonHeaders(), ...headers },
      cache: "no-store",
      credentials: "same-origin",
      signal: timeoutSignal(millis),
    });
    content = await (answer.ok ? read(answer) : answer.text());
  } catch (failure) {
    // Words that cannot be read are a proxy's on the way, whatever status it gives them: no answer of the wallet's.
    throw new NoAnswer(failure.message);
  }
  if (!answer.ok) {
    throw new Problem(answer.status, readProblem(content));
  }
  if (method !== "GET") {
    dispatchEvent(new Event("wallet-changed"));
  }
  return content;
}

/** JSON whose long integers become texts, which BigInt reads exactly. */
export function readExact(text) {
  return JSON.parse(
    text.replace(TOKENS, (token) =>
      token[0] !== '"' && /^-?\d+$/.test(token) && token.length > EXACT_DIGITS ? `"${token}"` : token,
    ),
  );
}

function readProblem(text) {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}

/** A new idempotency key. Pages served over plain HTTP have no crypto.randomUUID. */
export function freshName() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** Says in an element what went wrong: in the reader's language where the code is known, with the wallet's own words. */
export function explain(element, failure) {
  element.hidden = false;
  if (failure.document?.availableMon !== undefined) {
    const { neededMon, availableMon } = failure.document;
    element.textContent = say("coinsShort", grouped(neededMon), grouped(availableMon));
    return;
  }
  if (isSignedIn && failure.status === 401) {
    element.textContent = say(failure.code ? "signInRefused" : "noticeSession");
    return;
  }
  if (OWN_WORDS[failure.code]) {
    element.textContent = say(OWN_WORDS[failure.code]);
    return;
  }
  const own = failure instanceof NoAnswer ? say("noAnswer") : asSentence(failure.message);
  const known = translated(failure.code);
  if (!known) {
    element.textContent = own;
    return;
  }
  const original = document.createElement("small");
  original.append(say("originalWords"), " ");
  const quote = document.createElement("span");
  quote.lang = "en";
  quote.textContent = own;
  original.append(quote);
  element.replaceChildren(known, original);
}

/** A reason that a transfer or a node carries, by its code, as `explain` says it. */
export function explainReason(element, code, reason) {
  explain(element, { code, message: reason ?? code });
}

function translated(code) {
  const texts = document.getElementById("texts").content;
  const entry = code && texts.querySelector(`[data-text="problem.${CSS.escape(code)}"]`);
  return entry ? entry.textContent : null;
}

function asSentence(text) {
  const begun = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?。！？]$/.test(begun) ? begun : begun + ".";
}

