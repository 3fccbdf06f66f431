// The page that verifies receipts. Files stay in the browser; only the network's own genesis is loaded, if no other was chosen.
import { toAddress } from "./address.js";
import { readGenesis } from "./genesis.js";
import { addressOf } from "./place.js";
import { InvalidReceipt, readRestore, verifyReceipt } from "./receipt.js";

const mostBytes = 16 * 2 ** 20;
const coinDecimals = 8;
const dayMillis = 86_400_000;
const receipt = document.getElementById("receipt");
const genesis = document.getElementById("genesis");
const anchor = document.getElementById("anchor");
const restored = document.getElementById("restored");
const outcomes = document.getElementById("outcomes");
let latest = 0;

/** It could not be found out whether the receipt is valid. */
class Undecided extends Error {}

async function bytesOf(file) {
  if (file.size > mostBytes) {
    throw new InvalidReceipt("form");
  }
  return new Uint8Array(await file.arrayBuffer());
}

async function ownGenesis() {
  try {
    const answer = await fetch(addressOf("api/genesis"));
    if (answer.ok) {
      return await answer.text();
    }
  } catch {
    // As below.
  }
  throw new Undecided("unreachable");
}

async function knownNetwork() {
  const json = genesis.files.length ? await genesis.files[0].text() : await ownGenesis();
  try {
    return readGenesis(json);
  } catch {
    throw new Undecided("genesis");
  }
}

function knownRestores() {
  try {
    return restored.value.split(/[\s,]+/).filter(Boolean).map(readRestore);
  } catch {
    throw new Undecided("restored");
  }
}

function quantity(units, { decimals, symbol }) {
  const one = 10n ** BigInt(decimals);
  const [sign, size] = units < 0n ? ["-", -units] : ["", units];
  const rest = (size % one).toString().padStart(decimals, "0").replace(/0+$/, "");
  return `${sign}${(size / one).toLocaleString("en")}${rest && `.${rest}`} ${symbol}`;
}

function date(day) {
  return new Date(day * dayMillis).toISOString().slice(0, 10);
}

function zone({ utcOffsetMinutes }) {
  const hours = new Date(Math.abs(utcOffsetMinutes) * 60_000).toISOString().slice(11, 16);
  return utcOffsetMinutes === 0 ? "UTC" : `UTC${utcOffsetMinutes < 0 ? "-" : "+"}${hours}`;
}

/** The amounts, days and accounts of an operation or a period, as people write them. */
function textsOf(fields, asset, network) {
  const texts = { symbol: asset.symbol, name: asset.name, id: asset.id, memo: fields.memo, sale: fields.sale };
  for (const [name, value] of Object.entries(fields)) {
    if (typeof value === "bigint") {
      texts[name] = quantity(value, asset);
    } else if (Number.isFinite(value)) {
      texts[name] = date(value);
    } else if (value instanceof Uint8Array) {
      texts[name] = toAddress(network.addressPrefix, value);
    }
  }
  return texts;
}

/** A copy of a template, without the rows that have no text and the words that do not apply. */
function copyOf(template, texts, words) {
  const copy = document.getElementById(template).content.cloneNode(true);
  for (const field of copy.querySelectorAll("[data-value]")) {
    field.textContent = texts[field.dataset.value] ?? "";
    if (field.textContent === "") {
      field.closest("dl > div")?.remove();
    }
  }
  for (const word of copy.querySelectorAll("[data-if]")) {
    if (!words.includes(word.dataset.if)) {
      word.remove();
    }
  }
  return copy;
}

function operationOf(operation, asset, network) {
  const texts = textsOf(operation, asset, network);
  const words = [operation.kind, operation.lastDay === Infinity && "never", operation.guardian === null && "nobody"];
  if (operation.kind === "define") {
    texts.decimals = `${asset.decimals}`;
    texts.zone = zone(asset);
    texts.cap = asset.cap > 0n ? quantity(asset.cap, asset) : "";
    words.push(...asset.flags, asset.flags.length > 0 && "flags");
  }
  return copyOf("operation", { ...texts, title: texts.amount ?? asset.symbol }, words);
}

/** The title names what is reserved, taken or released. Only a take says that something was paid. */
function holdOf({ kind, hold, taken, memo }, assetOf, network) {
  const { held, price } = hold;
  const write = (leg, units) => quantity(units, assetOf(leg) ?? { decimals: coinDecimals, symbol: network.coinSymbol });
  const lastDayOf = (leg) => (Number.isFinite(leg?.lastDay) ? date(leg.lastDay) : "");
  const asked = kind === "release" ? null : price;
  const rest = kind === "hold" ? 0n : held.amount - (taken ?? 0n);
  const texts = {
    title: write(held, taken ?? held.amount),
    payer: toAddress(network.addressPrefix, hold.payer),
    payee: toAddress(network.addressPrefix, hold.payee),
    lastDay: lastDayOf(held),
    name: assetOf(held)?.name,
    id: held.asset,
    price: asked && write(asked, asked.amount),
    priceLastDay: lastDayOf(asked),
    priceName: asked && assetOf(asked)?.name,
    priceId: asked?.asset,
    returned: rest > 0n ? write(held, rest) : "",
    deadline: kind === "hold" ? time(hold.deadlineMillis) : "",
    memo,
    hold: hold.id,
  };
  const words = {
    hold: ["hold", price ? "offer" : "reservation", "unpaid"],
    take: [price ? "exchange" : "take"],
    release: ["release", "unpaid"],
  };
  return copyOf("hold", texts, words[kind]);
}

function fillAssets({ operations, periods, definitions }, network) {
  const assetOf = ({ asset }) => definitions.find(({ id }) => id === asset);
  const statementOf = (period, asset) => copyOf("statement", { ...textsOf(period, asset, network), zone: zone(asset) }, []);
  document.getElementById("statements").replaceChildren(...periods.map((each) => statementOf(each, assetOf(each))));
  const sectionOf = (each) => (each.hold ? holdOf(each, assetOf, network) : operationOf(each, assetOf(each), network));
  document.getElementById("operations").replaceChildren(...operations.map(sectionOf));
  document.getElementById("backing").hidden = !operations.some(({ kind }) => kind === "certify");
}

function fillSigners(list, { keys = [], signers = [] } = {}) {
  const nameOf = (key) => document.querySelector(`#signer-names [value="${key}"]`)?.textContent;
  const rows = keys.map((key) => copyOf("signer", { key, name: nameOf(key) }, [signers.includes(key) ? "signed" : "unsigned"]));
  document.getElementById(list).replaceChildren(...rows);
}

function time(millis) {
  return new Date(millis).toISOString().replace("T", " ").replace(/\..*/, " UTC");
}

function fill(proof, network) {
  const texts = {
    amount: proof.amount && quantity(proof.amount, { decimals: coinDecimals, symbol: network.coinSymbol }),
    // The signer of operations need not be the one who pays: a payee signs a take.
    sender: proof.recipient && proof.sender,
    signer: proof.recipient ? "" : proof.sender,
    policy: proof.joint && `${proof.joint.required} / ${proof.joint.keys.length}`,
    nextPolicy: proof.next && `${proof.next.required} / ${proof.next.keys.length}`,
    recipient: proof.recipient,
    memo: proof.memo,
    block: `#${proof.block.height.toLocaleString("en")}`,
    hash: proof.block.hash,
    time: time(proof.block.timestampMillis),
    id: proof.id,
    network: network.name,
    networkHash: network.networkHash,
    votes: `${proof.voters} / ${proof.validators.length}`,
    epoch: `${proof.epoch}`,
    epochId: proof.epochId,
    validators: proof.validators.join(" "),
  };
  for (const [name, text] of Object.entries(texts)) {
    const field = outcomes.querySelector(`[data-field="${name}"]`);
    field.textContent = text ?? "";
    (field.closest("dl > div") ?? field).hidden = !text;
  }
  fillSigners("signers", proof.joint);
  fillSigners("next-signers", proof.next);
  fillAssets(proof, network);
}

function show(outcome, reason) {
  for (const section of outcomes.children) {
    section.hidden = section.dataset.outcome !== outcome;
  }
  for (const sentence of outcomes.querySelectorAll("[data-reason]")) {
    sentence.hidden = sentence.dataset.reason !== reason;
  }
}

async function check() {
  const turn = ++latest;
  // The verdict on the previous file must not stand beside the name of this one.
  show("none");
  if (!receipt.files.length) {
    return;
  }
  let said;
  try {
    const [bytes, network] = await Promise.all([bytesOf(receipt.files[0]), knownNetwork()]);
    const proof = verifyReceipt(bytes, network, anchor.value.trim().toLowerCase(), knownRestores());
    said = () => {
      fill(proof, network);
      show("valid");
    };
  } catch (failure) {
    said = () => show(failure instanceof InvalidReceipt ? "invalid" : "undecided", failure.message);
  }
  // Another file may have been chosen meanwhile.
  if (turn === latest) {
    said();
  }
}

function offerDrop(field) {
  const area = field.closest("label");
  for (const type of ["dragenter", "dragover", "dragleave", "drop"]) {
    area.addEventListener(type, (event) => {
      event.preventDefault();
      area.classList.toggle("over", type === "dragenter" || type === "dragover");
    });
  }
  area.addEventListener("drop", ({ dataTransfer }) => {
    if (dataTransfer.files.length) {
      field.files = dataTransfer.files;
      check();
    }
  });
}

for (const field of [receipt, genesis]) {
  field.addEventListener("change", check);
  offerDrop(field);
}
anchor.addEventListener("input", check);
restored.addEventListener("input", check);
// A browser that comes back to the page may have kept the chosen files.
check();
