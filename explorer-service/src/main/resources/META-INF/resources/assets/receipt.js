// Verifies a receipt: proof that a transaction is final (docs/internals/protocol.md, section 12). Nothing is asked of
// anybody.
import { toAddress } from "./address.js";
import { fromHex, join, number, Reader, toHex } from "./bytes.js";
import { sha256, taggedHash, verify, verifyEcdsa } from "./libraries/noble.min.js";
import { assetsOf, coinsSpentBy, periodsOf, readDefinition, readOperations, rulesOf } from "./operations.js";

const zeroKey = "00".repeat(32);
const mostValidators = 63;
const finalize = 3n;
const mostSigners = 15;
const newestRules = 5n;
// A joint account sends the bodies of versions 1 and 2 as versions 3 to 7.
const bodyVersions = { 1: 1, 2: 2, 3: 1, 4: 2, 5: 1, 6: 2, 7: 2 };
const firstRevisedVersion = 5;
const changeVersion = 7;

/** The receipt proves nothing; reason is a word that the page has a sentence for. */
export class InvalidReceipt extends Error {
  constructor(reason) {
    super(reason);
    this.reason = reason;
  }
}

function must(holds, reason) {
  if (!holds) {
    throw new InvalidReceipt(reason);
  }
}

/** Turns every fault of the bytes into the one reason. */
function reading(read) {
  try {
    return read();
  } catch {
    throw new InvalidReceipt("form");
  }
}

/** Windows tools write UTF-16, which begins with a byte order mark. */
function textOf(bytes) {
  const encoding = { 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0]] ?? "utf-8";
  return new TextDecoder(encoding, { fatal: true }).decode(bytes);
}

/** Tools may format the JSON. An additional or repeated field is refused, because a reader could take it for proven. */
function parse(bytes) {
  const text = textOf(bytes);
  const { receipt, networkHash, transaction, path, headers, certificate, changes, definitions } = JSON.parse(text);
  const signed = readTransaction(fromHex(transaction));
  const hasAssets = signed.version === 2;
  const texts = [networkHash, transaction, certificate, ...path, ...headers];
  texts.push(...changes.flatMap((change) => [change.header, change.certificate]));
  // No value contains a colon, so each colon belongs to a field.
  const fields = text.split(":").length - 1;
  const expected = (hasAssets ? 8 : 7) + 2 * changes.length;
  if (receipt !== signed.version || fields !== expected || texts.some((each) => typeof each !== "string")) {
    throw new Error("another form");
  }
  return {
    networkHash: toHex(fromHex(networkHash)),
    transaction: signed,
    definitions: hasAssets ? definitions.map((definition) => decodeDefinition(fromHex(definition))) : [],
    path: path.map(readStep),
    headers: headers.map((header) => readHeader(fromHex(header))),
    certificate: readCertificate(fromHex(certificate)),
    changes: changes.map((change) => ({
      header: readHeader(fromHex(change.header)),
      certificate: readCertificate(fromHex(change.certificate)),
    })),
  };
}

function decodeDefinition(bytes) {
  const reader = new Reader(bytes);
  const definition = readDefinition(reader);
  reader.end();
  return definition;
}

function readPayment(reader) {
  const recipient = reader.take(32);
  const [amount, fee] = [reader.number(8), reader.number(8)];
  reader.number(8);
  if (amount === 0n) {
    throw new Error("no payment");
  }
  return { recipient, amount, fee, memo: reader.text(), operations: [] };
}

function readAssetBody(reader) {
  const fee = reader.number(8);
  reader.number(8);
  const operations = readOperations(reader.take(Number(reader.number(2))));
  if (fee + coinsSpentBy(operations) >= 2n ** 63n) {
    throw new Error("too many coins");
  }
  return { fee, operations };
}

/** A policy of a joint account, and who has signed (docs/internals/protocol-joint.md, R-J1 and R-J3). */
function readSigners(reader) {
  const [required, count] = reader.take(2);
  const keys = Array.from({ length: count }, () => reader.hex(33));
  const isOrdered = keys.every((key, i) => /^0[23]/.test(key) && (i === 0 || keys[i - 1].slice(2) < key.slice(2)));
  if (required < 1 || count > mostSigners || !isOrdered) {
    throw new Error("no policy");
  }
  const bits = Number(reader.number(2));
  const signers = keys.filter((_, i) => (bits >> i) & 1);
  if (bits >> count !== 0 || signers.length !== required) {
    throw new Error("wrong signers");
  }
  const policy = join(Uint8Array.of(required, count), ...keys.map(fromHex));
  return { required, keys, policy, signers, signatures: signers.map(() => reader.take(64)) };
}

/** What follows a joint account's body (R-J2, R-J6, R-J8). The certificate shows that a later policy was the sender's. */
function readJoint(reader, first, sender) {
  const hasRevision = first >= firstRevisedVersion;
  const revision = hasRevision ? reader.number(8) : 0n;
  const joint = readSigners(reader);
  const next = first === changeVersion ? readSigners(reader) : undefined;
  const isOwn = toHex(taggedHash("rensa/joint", joint.policy)) === toHex(sender);
  if (revision === 0n && (!isOwn || (hasRevision && !next))) {
    throw new Error("no first policy of the sender");
  }
  const policies = hasRevision ? [number(revision, 8), joint.policy, ...(next ? [next.policy] : [])] : [];
  return { joint, next, policies, jointRules: hasRevision ? 5n : 4n };
}

function readTransaction(bytes) {
  const reader = new Reader(bytes);
  const [first] = reader.take(1);
  const version = bodyVersions[first];
  reader.take(4);
  const sender = reader.take(32);
  reader.number(8);
  if (!version) {
    throw new Error("another version");
  }
  const body = version === 1 ? readPayment(reader) : readAssetBody(reader);
  if (first === changeVersion && body.operations.length > 0) {
    throw new Error("a change with operations");
  }
  const unsigned = bytes.slice(0, reader.at);
  const signed = first === version ? { signature: reader.take(64) } : readJoint(reader, first, sender);
  reader.end();
  return { id: sha256(bytes), version, sender, ...body, unsigned, ...signed };
}

function isSigned({ sender, unsigned, signature, joint, next, policies = [] }, network) {
  const digest = taggedHash("rensa/transaction", network, unsigned, ...policies);
  const haveSigned = ({ signers, signatures }) => signers.every((key, i) => verifyEcdsa(signatures[i], digest, fromHex(key)));
  return joint ? haveSigned(joint) && (!next || haveSigned(next)) : verify(signature, digest, sender);
}

function readStep(text) {
  const sibling = fromHex(text.slice(1));
  if (!/^[<>]/.test(text) || sibling.length !== 32) {
    throw new Error("no step");
  }
  return { isLeft: text.startsWith("<"), sibling };
}

/** What the hash covers needs no check of its own: validators vote only for valid blocks. */
function readHeader(bytes) {
  const reader = new Reader(bytes);
  const rules = reader.number(4);
  if (rules < 1n || rules > newestRules) {
    throw new Error("unknown rules");
  }
  const height = reader.number(8);
  const parent = reader.hex(32);
  const transactionsRoot = reader.hex(32);
  const stateRoot = reader.hex(32);
  const timestampMillis = Number(reader.number(8));
  reader.take(4 + 32);
  const nonce = reader.number(8);
  const [slot, endsEpoch] = [nonce >> 1n, (nonce & 1n) === 1n];
  reader.end();
  const hash = toHex(sha256(sha256(bytes)));
  return { rules, height, parent, transactionsRoot, stateRoot, timestampMillis, slot, endsEpoch, hash };
}

function readCertificate(bytes) {
  const reader = new Reader(bytes);
  const epoch = reader.hex(32);
  reader.number(8);
  const kind = reader.number(1);
  const block = reader.hex(32);
  const statement = bytes.slice(0, reader.at);
  const signers = reader.number(8);
  const signatures = [];
  for (let rest = signers; rest > 0n; rest >>= 1n) {
    if (rest & 1n) {
      signatures.push(reader.take(64));
    }
  }
  reader.end();
  return { epoch, kind, block, statement, signers, signatures };
}

/** RFC 6962: leaves and nodes begin with different bytes. */
function rootOf(leaf, path) {
  const first = sha256(number(0, 1), leaf);
  return toHex(
    path.reduce(
      (hash, { isLeft, sibling }) => (isLeft ? sha256(number(1, 1), sibling, hash) : sha256(number(1, 1), hash, sibling)),
      first,
    ),
  );
}

export function quorumOf(validators) {
  const tolerated = Math.floor((validators.length - 1) / 3);
  return Math.floor((validators.length + tolerated) / 2) + 1;
}

function epochOf(count, validators) {
  return toHex(taggedHash("rensa/epoch", number(count, 8), number(validators.length, 4), ...validators.map(fromHex)));
}

function isFinal({ certificate, header, validators, epoch, network }) {
  const { signers, signatures, statement } = certificate;
  if (
    certificate.kind !== finalize ||
    certificate.block !== header.hash ||
    certificate.epoch !== epochOf(epoch, validators) ||
    signers >> BigInt(validators.length) !== 0n ||
    signatures.length < quorumOf(validators)
  ) {
    return false;
  }
  const message = taggedHash("rensa/vote", network, statement);
  const signing = validators.filter((_, i) => (signers >> BigInt(i)) & 1n);
  // The library throws for a key of another length, which only a faulty genesis can have.
  return signing.every((key, i) => key.length === 64 && verify(signatures[i], message, fromHex(key)));
}

/** The validators after a block that changed them: the key in the field for the state root comes or goes. */
function change(validators, header, genesis) {
  must(header.endsEpoch, "change");
  const key = header.stateRoot;
  const goes = validators.includes(key);
  const isCheckpoint = header.height % genesis.checkpointInterval === 0n;
  must(!isCheckpoint && key !== zeroKey && (goes ? validators.length > 1 : validators.length < mostValidators), "change");
  return goes ? validators.filter((other) => other !== key) : [...validators, key].sort();
}

/** Reads the value HEIGHT:HASH:SLOT that a restore from a backup has printed. Throws for any other text. */
export function readRestore(text) {
  const [, height, hash, slot] = /^(\d{1,18}):([0-9a-f]{64}):(\d{1,18})$/i.exec(text) ?? [];
  if (!hash || BigInt(slot) === 0n) {
    throw new Error("no restore");
  }
  return { height: BigInt(height), hash: hash.toLowerCase(), slot: BigInt(slot) };
}

/**
 * The ledger continues after the restored block, in slots above that of the restore (docs/internals/protocol.md,
 * section 11).
 */
function checkRestore({ height, hash, slot }, headers) {
  must(headers.every((header) => header.height !== height || header.hash === hash), "ledger");
  must(headers[0].height <= height || headers[0].slot > slot, "lost");
}

/**
 * Verifies every part and returns what the receipt proves. Only a payment of coins has recipient, amount and memo.
 *
 * bytes: the file. genesis: of readGenesis. anchor: optional, the id of a trusted epoch or the hash of a trusted block.
 * restores: optional, of readRestore. Throws InvalidReceipt.
 */
export function verifyReceipt(bytes, genesis, anchor, restores = []) {
  const { networkHash, transaction, path, headers, certificate, changes, definitions } = reading(() => parse(bytes));
  must(networkHash === genesis.networkHash, "network");
  must(genesis.validators, "mined");
  must(headers.length > 0, "form");
  const network = fromHex(networkHash);
  must(isSigned(transaction, network), "signature");
  must(rootOf(transaction.id, path) === headers[0].transactionsRoot, "path");
  must(headers.every((header, i) => i === 0 || header.parent === headers[i - 1].hash), "headers");
  must(transaction.version === 1 || headers[0].rules >= rulesOf(transaction.operations), "rules");
  must(!transaction.joint || headers[0].rules >= transaction.jointRules, "rules");
  must(definitions.map(({ id }) => id).join() === assetsOf(transaction.operations).join(), "definitions");
  let validators = genesis.validators;
  const anchors = [certificate.epoch, ...changes.map((each) => each.certificate.epoch), ...headers.map(({ hash }) => hash)];
  changes.forEach((each, epoch) => {
    must(isFinal({ ...each, validators, epoch, network }), "votes");
    validators = change(validators, each.header, genesis);
  });
  must(isFinal({ certificate, header: headers.at(-1), validators, epoch: changes.length, network }), "votes");
  must(!anchor || anchors.includes(anchor), "anchor");
  restores.forEach((restore) => checkRestore(restore, headers));
  return {
    id: toHex(transaction.id),
    sender: toAddress(genesis.addressPrefix, transaction.sender),
    joint: transaction.joint,
    next: transaction.next,
    recipient: transaction.recipient && toAddress(genesis.addressPrefix, transaction.recipient),
    amount: transaction.amount,
    fee: transaction.fee,
    memo: transaction.memo,
    operations: transaction.operations,
    periods: periodsOf(transaction.operations),
    definitions,
    block: headers[0],
    voters: certificate.signatures.length,
    validators,
    epoch: changes.length,
    epochId: certificate.epoch,
  };
}
