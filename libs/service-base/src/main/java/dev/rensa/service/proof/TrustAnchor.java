package dev.rensa.service.proof;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.util.Optional;

/**
 * What the operator knows about a ledger with validators, beyond its genesis.
 *
 * @param block a final block. With the slot of a restore, it excludes the history that was given up
 * @param epoch the id of an epoch. It excludes chains that only earlier validators have signed
 */
public record TrustAnchor(Optional<TrustedBlock> block, Optional<Hash> epoch) {

    public static final TrustAnchor NONE = new TrustAnchor(Optional.empty(), Optional.empty());

    /** Whether a block is in the trusted epoch or after it. */
    boolean isEpochReachedBy(ProvenHeader proven) {
        return !(proven instanceof ProvenHeader.Certified own)
                || epoch.map(own.next()::includes).orElse(true);
    }

    /**
     * Reads the two settings of a service.
     *
     * @throws IllegalArgumentException if one is malformed; the message names it
     */
    public static TrustAnchor parse(String prefix, Optional<String> block, Optional<String> epoch) {
        if (epoch.isPresent() && !epoch.get().matches(TextFormats.HASH)) {
            throw new IllegalArgumentException(
                    prefix + ".trusted-epoch must be the `epochId` of GET /validators, 64 hexadecimal digits");
        }
        return new TrustAnchor(
                block.map(text -> TrustedBlock.parse(text)
                        .orElseThrow(() -> new IllegalArgumentException(
                                prefix + ".trusted-block must be HEIGHT:HASH or HEIGHT:HASH:SLOT"))),
                epoch.map(Hash::fromHex));
    }
}
