// Bytes as docs/internals/protocol.md lays them out: big-endian numbers and lower-case hexadecimal digits.
const mostNumber = 2n ** 63n - 1n;

export function fromHex(text) {
  if (typeof text !== "string" || text.length % 2 !== 0 || !/^[0-9a-f]*$/.test(text)) {
    throw new Error("these are not lower-case hexadecimal digits");
  }
  return Uint8Array.from({ length: text.length / 2 }, (_, i) => parseInt(text.slice(2 * i, 2 * i + 2), 16));
}

export function toHex(bytes) {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

export function toNumber(bytes) {
  return BigInt(`0x0${toHex(bytes)}`);
}

/** A whole number in so many bytes. No number of the protocol is above 2^63 − 1. */
export function number(value, width) {
  const whole = BigInt(value);
  if (whole < 0n || whole > mostNumber || whole >= 1n << BigInt(8 * width)) {
    throw new Error(`${whole} is out of range`);
  }
  return fromHex(whole.toString(16).padStart(2 * width, "0"));
}

export function join(...parts) {
  const joined = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}

/** Reads fields from the first byte on. */
export class Reader {
  constructor(bytes) {
    this.bytes = bytes;
    this.at = 0;
  }

  take(length) {
    if (length > this.bytes.length - this.at) {
      throw new Error("the bytes end too early");
    }
    this.at += length;
    return this.bytes.slice(this.at - length, this.at);
  }

  hex(length) {
    return toHex(this.take(length));
  }

  number(width) {
    const value = toNumber(this.take(width));
    if (value > mostNumber) {
      throw new Error(`${value} is out of range`);
    }
    return value;
  }

  /** A length of two bytes, then UTF-8. */
  text() {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(this.take(Number(this.number(2))));
  }

  end() {
    if (this.at !== this.bytes.length) {
      throw new Error("bytes are left over");
    }
  }
}
