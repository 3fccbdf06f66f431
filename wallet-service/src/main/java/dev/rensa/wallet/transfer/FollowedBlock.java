package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.KnownBlock;

/** A canonical block that the wallet has processed. */
public record FollowedBlock(long height, BlockHash hash) implements KnownBlock {}
