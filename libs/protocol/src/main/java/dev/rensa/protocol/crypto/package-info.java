/// Hashes, keys and BIP-340 signatures.
///
/// **Why libsecp256k1 through JNI.** Signature checks limit the throughput of the whole system. On one core of
/// the machine where the candidates were compared, libsecp256k1 checked about 32,000 signatures per second,
/// Bouncy Castle's Ed25519 14,800 and the JDK's Ed25519 1,800.
@NullMarked
package dev.rensa.protocol.crypto;

import org.jspecify.annotations.NullMarked;
