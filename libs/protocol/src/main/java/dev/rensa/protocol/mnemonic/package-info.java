/// Words that people can write down, and the keys that follow from them.
///
/// **Why BIP-39 and BIP-32 are implemented here.** They are a few lines on top of the JDK and libsecp256k1, and
/// the official vectors test them. The library that offers them is a hundred times as large and keeps secrets
/// in strings, which cannot be wiped.
@NullMarked
package dev.rensa.protocol.mnemonic;

import org.jspecify.annotations.NullMarked;
