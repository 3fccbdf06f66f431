// Browsers have no BIP-340, and offer their SHA-256 only to pages that came over https or from this machine.
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 as hash } from "@noble/hashes/sha2.js";
import { concatBytes } from "@noble/hashes/utils.js";

export const { verify } = schnorr;
export const verifyEcdsa = (signature, digest, key) =>
  secp256k1.verify(signature, digest, key, { prehash: false, lowS: true, format: "compact" });
export const { taggedHash } = schnorr.utils;
export const sha256 = (...parts) => hash(concatBytes(...parts));
