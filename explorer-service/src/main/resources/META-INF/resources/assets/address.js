// Addresses: BIP-350 text of version 1 and a key of 32 bytes, after the network's prefix.
import { fromHex, toNumber } from "./bytes.js";

const symbols = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const generators = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
const constant = 0x2bc830a3;
const version = 1;
const keySymbols = 52;
const checksumSymbols = 6;
/** A key has 256 bits and its symbols have 260. */
const paddingBits = 4n;

function checksum(prefix, values) {
  const letters = [...prefix].map((letter) => letter.charCodeAt(0));
  const all = [...letters.map((code) => code >>> 5), 0, ...letters.map((code) => code & 31), ...values, 0, 0, 0, 0, 0, 0];
  let rest = 1;
  for (const value of all) {
    const top = rest >>> 25;
    rest = ((rest & 0x1ffffff) << 5) ^ value;
    generators.forEach((generator, i) => {
      if ((top >>> i) & 1) {
        rest ^= generator;
      }
    });
  }
  return Array.from({ length: checksumSymbols }, (_, i) => ((rest ^ constant) >>> (5 * (checksumSymbols - 1 - i))) & 31);
}

/** The address of a key, 32 bytes. */
export function toAddress(prefix, key) {
  const bits = toNumber(key) << paddingBits;
  const values = [version];
  for (let i = keySymbols - 1; i >= 0; i--) {
    values.push(Number((bits >> BigInt(5 * i)) & 31n));
  }
  return `${prefix}1${[...values, ...checksum(prefix, values)].map((value) => symbols[value]).join("")}`;
}

/** The key of an address, in 64 hexadecimal digits. */
export function toKey(prefix, address) {
  const text = address.toLowerCase();
  const values = [...text.slice(prefix.length + 1)].map((symbol) => symbols.indexOf(symbol));
  const bits = values.slice(1, 1 + keySymbols).reduce((sum, value) => (sum << 5n) | BigInt(value), 0n);
  const key = (bits >> paddingBits).toString(16).padStart(64, "0");
  // Written again it must be the same, which covers prefix, version, padding and checksum.
  if (values.includes(-1) || toAddress(prefix, fromHex(key)) !== text) {
    throw new Error(`${address} is not an address of this network`);
  }
  return key;
}
