// Reads definitions of assets, operations on them (docs/internals/protocol-assets.md) and holds (protocol-holds.md).
// Validators have checked the bounds of the former.
import { Reader, toHex } from "./bytes.js";
import { taggedHash } from "./libraries/noble.min.js";

const never = 2 ** 31 - 1;
const finalDay = 2_932_896;
const mostHoldMemoBytes = 64;
const holdKinds = ["hold", "take", "release"];
const flagBits = { transferable: 1, membersOnly: 2, controllable: 4 };

/** The kinds in the order of their numbers, each with its fields between the asset's id and the memo. */
const kinds = [
  ["define"],
  ["issue", "recipient", "lastDay", "amount"],
  ["transfer", "recipient", "lastDay", "amount"],
  ["redeem", "shop", "lastDay", "amount"],
  ["admit", "holder"],
  ["freeze", "holder"],
  ["unfreeze", "holder"],
  ["reclaim", "holder", "recipient", "lastDay", "amount"],
  ["hand-over", "issuer"],
  ["clear", "holder", "lastDay"],
  ["certify", "day", "issued", "redeemed", "expired", "outstanding"],
  ["refund", "recipient", "shop", "sale", "lastDay", "amount"],
  ["revoke", "holder", "sale", "lastDay", "amount"],
  ["appoint", "guardian"],
  ...holdKinds.map((kind) => [kind]),
];

/** The first version of the rules that has all these operations. */
export function rulesOf(operations) {
  if (operations.some(({ hold }) => hold)) {
    return 4n;
  }
  return operations.some(({ kind }) => ["refund", "revoke", "appoint"].includes(kind)) ? 3n : 2n;
}

/** A day is its number since 1970, and Infinity for a lot that never expires. A sale or a guardian can be null. */
function readField(name, reader) {
  if (["recipient", "shop", "holder", "issuer"].includes(name)) {
    return reader.take(32);
  }
  if (name === "sale" || name === "guardian") {
    const bytes = reader.take(32);
    const value = name === "sale" ? toHex(bytes) : bytes;
    return bytes.some((byte) => byte !== 0) ? value : null;
  }
  if (name === "day" || name === "lastDay") {
    const day = Number(reader.number(4));
    return day === never ? Infinity : day;
  }
  return reader.number(8);
}

export function readDefinition(reader) {
  const start = reader.at;
  reader.take(32);
  const [symbol, name, decimals] = [reader.text(), reader.text(), Number(reader.number(1))];
  const utcOffsetMinutes = Number(BigInt.asIntN(16, reader.number(2)));
  const [cap, bits] = [reader.number(8), Number(reader.number(1))];
  const flags = Object.keys(flagBits).filter((flag) => bits & flagBits[flag]);
  const id = toHex(taggedHash("rensa/asset", reader.bytes.slice(start, reader.at)));
  return { id, symbol, name, decimals, utcOffsetMinutes, cap, flags };
}

/** One side of a hold (R-O1). The asset of coins is null. */
function readLeg(reader) {
  const id = reader.hex(32);
  const leg = { asset: /^0+$/.test(id) ? null : id, lastDay: readField("lastDay", reader), amount: reader.number(8) };
  const isLasting = leg.lastDay === Infinity;
  if (leg.asset ? leg.amount === 0n || (!isLasting && leg.lastDay > finalDay) : !isLasting) {
    throw new Error("no leg");
  }
  return leg;
}

/** An operation on a hold has no amount and no recipient, because it is no payment of its sender (R-O1, R-O2). */
function readHold(kind, reader) {
  const start = reader.at;
  const [payer, payee, held, price] = [reader.take(32), reader.take(32), readLeg(reader), readLeg(reader)];
  const deadlineMillis = Number(reader.number(8));
  // The salt.
  reader.take(8);
  const memo = reader.text();
  const id = toHex(taggedHash("rensa/hold", reader.bytes.slice(start, reader.at)));
  if (held.amount === 0n || toHex(payer) === toHex(payee) || new TextEncoder().encode(memo).length > mostHoldMemoBytes) {
    throw new Error("no terms");
  }
  const hold = { id, payer, payee, held, price: price.amount > 0n ? price : null, deadlineMillis };
  const taken = kind === "take" ? reader.number(8) : null;
  if (taken !== null && (taken === 0n || taken > held.amount || (hold.price && taken !== held.amount))) {
    throw new Error("no part of the hold");
  }
  return { kind, hold, taken, memo };
}

/** The mon that operations take from their sender, for holds and for prices (R-O3). */
export function coinsSpentBy(operations) {
  const legs = operations.map(({ kind, hold }) => (kind === "hold" ? hold.held : kind === "take" && hold.price));
  return legs.reduce((sum, leg) => (leg && !leg.asset ? sum + leg.amount : sum), 0n);
}

export function readOperations(bytes) {
  const reader = new Reader(bytes);
  const operations = [];
  while (reader.at < bytes.length) {
    const [kind, ...names] = kinds[Number(reader.number(1)) - 1];
    if (holdKinds.includes(kind)) {
      operations.push(readHold(kind, reader));
      continue;
    }
    const asset = kind === "define" ? readDefinition(reader).id : reader.hex(32);
    const fields = Object.fromEntries(names.map((name) => [name, readField(name, reader)]));
    operations.push({ kind, asset, ...fields, memo: reader.text() });
  }
  return operations;
}

/** The ids of the assets that operations name, in the order of their first mention. */
export function assetsOf(operations) {
  const named = operations.flatMap(({ asset, hold }) => (hold ? [hold.held.asset, hold.price?.asset] : [asset]));
  return [...new Set(named.filter(Boolean))];
}

function between(before, after) {
  return {
    asset: after.asset,
    first: before.day + 1,
    last: after.day,
    opening: before.outstanding,
    issued: after.issued - before.issued,
    redeemed: after.redeemed - before.redeemed,
    expired: after.expired - before.expired,
    closing: after.outstanding,
  };
}

/** For each asset, the statements of the periods between its certified days. */
export function periodsOf(operations) {
  return assetsOf(operations).flatMap((id) => {
    const days = operations.filter(({ kind, asset }) => kind === "certify" && asset === id).sort((a, b) => a.day - b.day);
    return days.flatMap((after, i) => (i > 0 && days[i - 1].day < after.day ? [between(days[i - 1], after)] : []));
  });
}
