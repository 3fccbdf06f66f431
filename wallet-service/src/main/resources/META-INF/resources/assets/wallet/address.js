// Checks an address (BIP-350) while it is typed. The wallet checks it again before it pays.
const ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
const CHECKSUM = 0x2bc830a3;

export function isAddress(text, prefix) {
  const lower = text === text.toUpperCase() ? text.toLowerCase() : text;
  const [, found, data] = /^([a-z]+)1(p[02-9ac-hj-np-z]{58})$/.exec(lower) ?? [];
  if (!data || found !== prefix) {
    return false;
  }
  const codes = Array.from(prefix, (letter) => letter.charCodeAt(0));
  const symbols = Array.from(data, (letter) => ALPHABET.indexOf(letter));
  const values = [...codes.map((code) => code >> 5), 0, ...codes.map((code) => code & 31), ...symbols];
  return values.reduce(step, 1) === CHECKSUM;
}

function step(sum, value) {
  const shifted = ((sum & 0x1ffffff) << 5) ^ value;
  return GENERATOR.reduce((result, term, bit) => ((sum >> (25 + bit)) & 1 ? result ^ term : result), shifted);
}
