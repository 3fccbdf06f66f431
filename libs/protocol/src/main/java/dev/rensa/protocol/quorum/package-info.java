/// Votes and certificates of quorum networks (docs/internals/protocol.md §11).
///
/// **Why certificates list single signatures.** BIP-340 signatures can be checked with the library that the
/// network needs anyway, and a certificate of four validators has about 250 bytes. An aggregated signature would
/// need another curve and would save space only for dozens of validators.
@NullMarked
package dev.rensa.protocol.quorum;

import org.jspecify.annotations.NullMarked;
