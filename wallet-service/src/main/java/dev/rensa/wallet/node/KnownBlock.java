package dev.rensa.wallet.node;

import dev.rensa.protocol.crypto.BlockHash;

/** A block that the wallet has stored by its height and hash. The chain may have abandoned it since. */
public interface KnownBlock {

    long height();

    BlockHash hash();
}
