package dev.rensa.node.peer.message;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;

/** The size limits of messages. Part of the protocol: both sides must agree (docs/internals/protocol-peers.md). */
public final class MessageLimits {

    /** Maximum number of addresses in {@link Message.Peers}. */
    public static final int MAX_ADDRESSES = 256;

    /** Maximum number of ids or transactions in a message. */
    public static final int MAX_TRANSACTIONS = 5_000;

    /** Maximum number of bytes of the transactions in {@link Message.PushedTransactions}. */
    public static final int MAX_PUSHED_BYTES = 32 * 1024;

    /** Maximum number of hashes in a locator: one per doubling of the distance covers any chain. */
    public static final int MAX_LOCATOR = 64;

    /** Maximum number of headers in {@link Message.Headers}. */
    public static final int MAX_HEADERS = 2_000;

    /** Maximum number of bodies in {@link Message.GetBodies} and {@link Message.Bodies}. */
    public static final int MAX_BODIES = 512;

    /** Maximum number of buckets of accounts in {@link Message.GetStateChunk}: a sixty-fourth of the state. */
    public static final int MAX_CHUNK_BUCKETS = 1_024;

    /**
     * Maximum number of parts of a bucket: a thousand million accounts, whose transfers fill 40,000 of the usual
     * largest blocks.
     */
    public static final int MAX_BUCKET_PARTS = 65_535;

    /**
     * No chunk is longer (12 MiB): a part of the largest entries with the roots of all other parts, or a filled chunk and
     * one more bucket. Chunks of accounts alone stay below the 3 MiB that nodes without assets accept.
     */
    public static final int MAX_CHUNK_BYTES = 12 << 20;

    /**
     * Senders add no further body once a frame has passed this many bytes (8 MiB), so that sharing stays fine-grained.
     */
    public static final int BODIES_FILL_BYTES = 8 * 1024 * 1024;

    /**
     * Maximum number of bytes of prefilled transactions in a compact block, their indexes included: a quarter of the
     * usual largest block.
     */
    public static final int MAX_PREFILLED_BYTES = 1024 * 1024;

    /** Longest proof in {@link Message.Base}: 4,000 headers, and thousands of changes of the validators. */
    public static final int MAX_BASE_PROOF_BYTES = 4 << 20;

    /** Longest body of {@link Message.Invitation}: the longest proof, and 1 MiB for the members and the rest. */
    public static final int MAX_INVITATION_BYTES = MAX_BASE_PROOF_BYTES + (1 << 20);

    /** Longest page in {@link Message.GenesisPage}. */
    public static final int MAX_GENESIS_PAGE_BYTES = 1 << 20;

    /** Longest payload of {@link Message.Consensus}. */
    public static final int MAX_CONSENSUS_BYTES = 1 << 20;

    /**
     * No frame is longer (40 MiB): a filled one, less its last body, and the largest body that any network may allow.
     */
    public static final int MAX_FRAME_BYTES = BODIES_FILL_BYTES + Block.MAX_TRANSACTION_BYTES;

    private MessageLimits() {}

    /** Bytes that a body takes in a {@link Message.Bodies} frame. */
    public static int sizeOf(EncodedBody body) {
        return BlockHash.LENGTH + Integer.BYTES + body.size();
    }
}
