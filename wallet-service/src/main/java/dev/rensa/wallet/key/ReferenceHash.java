package dev.rensa.wallet.key;

/**
 * What an erasure keeps of a reference, so that an import recognises the wallet whatever its keys are. Phone numbers can
 * be guessed, so the hashes have the vault's seed as their key.
 *
 * @param exact of the reference as it was stored
 * @param plain of its {@link TypedReference#plain} spelling
 */
public record ReferenceHash(String exact, String plain) {}
