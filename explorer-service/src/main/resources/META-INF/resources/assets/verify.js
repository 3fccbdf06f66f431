// The page that verifies receipts. Files stay in the browser; only the network's own genesis is loaded, if no other was chosen.
import { readGenesis } from "./genesis.js";
import { addressOf } from "./place.js";
import { InvalidReceipt, verifyReceipt } from "./receipt.js";

const mostBytes = 16 * 2 ** 20;
const monOfCoin = 10n ** 8n;
const receipt = document.getElementById("receipt");
const genesis = document.getElementById("genesis");
const anchor = document.getElementById("anchor");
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

function coins(mon) {
  const rest = (mon % monOfCoin).toString().padStart(8, "0").replace(/0+$/, "");
  return (mon / monOfCoin).toLocaleString("en") + (rest && `.${rest}`);
}

function time(millis) {
  return new Date(millis).toISOString().replace("T", " ").replace(/\..*/, " UTC");
}

function fill(proof, network) {
  const texts = {
    amount: `${coins(proof.amount)} ${network.coinSymbol}`,
    sender: proof.sender,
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
    outcomes.querySelector(`[data-field="${name}"]`).textContent = text;
  }
  outcomes.querySelector('[data-field="memo"]').closest("div").hidden = proof.memo === "";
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
  if (!receipt.files.length) {
    show("none");
    return;
  }
  let said;
  try {
    const [bytes, network] = await Promise.all([bytesOf(receipt.files[0]), knownNetwork()]);
    const proof = verifyReceipt(bytes, network, anchor.value.trim().toLowerCase());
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
  const zone = field.closest("label");
  for (const type of ["dragenter", "dragover", "dragleave", "drop"]) {
    zone.addEventListener(type, (event) => {
      event.preventDefault();
      zone.classList.toggle("over", type === "dragenter" || type === "dragover");
    });
  }
  zone.addEventListener("drop", ({ dataTransfer }) => {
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
// A browser that comes back to the page may have kept the chosen files.
check();
