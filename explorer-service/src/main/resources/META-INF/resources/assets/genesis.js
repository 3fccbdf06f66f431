// Reads a genesis document and computes the hash that identifies its network (docs/internals/protocol.md, section 7).
import { toKey } from "./address.js";
import { fromHex, join, number, toHex } from "./bytes.js";
import { sha256 } from "./libraries/noble.min.js";

const retargeting = ["none", "asert"];
const versions = { work: 1, quorum: 2, assets: 3 };
const zeros = new Uint8Array(32);

/** JSON whose numbers become texts: a number of JavaScript holds only 53 of their 63 bits. */
function parseExactly(json) {
  const tokens = /("(?:[^"\\]|\\.)*")|-?\d[\d.eE+-]*/g;
  return JSON.parse(json.replace(tokens, (token, text) => text ?? `"${token}"`));
}

function text(value) {
  const bytes = new TextEncoder().encode(value);
  return join(number(bytes.length, 2), bytes);
}

function list(elements) {
  return join(number(elements.length, 4), ...elements);
}

function whole(value, width = 8) {
  if (!/^\d+$/.test(value)) {
    throw new Error(`${value} is not a whole number`);
  }
  return number(value, width);
}

function allocations(document) {
  const sorted = document.allocations
    .map(({ address, amount }) => [toKey(document.addressPrefix, address), whole(amount)])
    .sort(([one], [other]) => (one < other ? -1 : 1));
  return list(sorted.map(([key, amount]) => join(fromHex(key), amount)));
}

function rulesOf(document) {
  return Number(document.quorum?.rules ?? 1);
}

/** An entry begins with its key, so the order of the texts is that of the keys. */
function assets(document) {
  const entries = (document.assetEntries ?? []).map((entry) => entry.toLowerCase()).sort();
  return join(number(rulesOf(document), 4), number(entries.length, 4), fromHex(entries.join("")));
}

function encode(document, validators) {
  const hasAssets = rulesOf(document) !== 1;
  const rule = retargeting.indexOf(document.retargeting.toLowerCase());
  return join(
    number(hasAssets ? versions.assets : validators ? versions.quorum : versions.work, 1),
    text(document.name),
    text(document.addressPrefix),
    text(document.coinSymbol),
    whole(document.timestampMillis),
    fromHex(document.easiestTargetBits.toLowerCase()),
    fromHex(document.initialTargetBits.toLowerCase()),
    number(rule, 1),
    whole(document.spacingMillis),
    whole(document.halfLifeMillis),
    whole(document.subsidy),
    whole(document.halvingInterval),
    whole(document.checkpointInterval),
    whole(document.maxBlockBytes, 4),
    whole(document.minimumFee),
    allocations(document),
    ...(validators ? [list(validators.map(fromHex)), whole(document.quorum.heartbeatMillis)] : []),
    ...(hasAssets ? [assets(document)] : []),
  );
}

function networkHash(document, genesis) {
  const header = join(
    number(rulesOf(document), 4),
    number(0, 8),
    sha256(genesis),
    sha256(),
    zeros,
    whole(document.timestampMillis),
    fromHex(document.initialTargetBits.toLowerCase()),
    zeros,
    number(0, 8),
  );
  return toHex(sha256(sha256(header)));
}

/**
 * What a receipt is checked against. Bounds are not checked: no network has the hash of a genesis that nodes refuse.
 *
 * validators: the first ones' keys in their order; undefined where blocks are mined.
 */
export function readGenesis(json) {
  const document = parseExactly(json);
  const validators = document.quorum?.validators.map((key) => key.toLowerCase()).sort();
  return {
    name: document.name,
    addressPrefix: document.addressPrefix,
    coinSymbol: document.coinSymbol,
    checkpointInterval: BigInt(document.checkpointInterval),
    networkHash: networkHash(document, encode(document, validators)),
    validators,
  };
}
