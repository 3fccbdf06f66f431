package dev.rensa.node.peer.message;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.state.StateBucket;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A message between two nodes after the handshake. {@link MessageLimits} bounds every list. The transport handles
 * {@link Ping}, {@link Pong} and {@link Goodbye} itself; {@code PeerEvents} never sees them.
 */
public sealed interface Message {

    /**
     * Whether the sender recovers if the message is lost. It does if it repeats the request after a while. If answers
     * must come in the order of the requests, it would take the next answer for the missing one.
     */
    default boolean mayBeLost() {
        FrameType type = FrameType.of(this);
        return type.isRequest() && !type.isRequestInOrder();
    }

    /** Asks for a {@link Pong} with the same token. */
    record Ping(long token) implements Message {}

    record Pong(long token) implements Message {}

    /** Listening addresses of nodes that the sender is or was connected to; at most 256. */
    record Peers(List<PeerAddress> addresses) implements Message {
        public Peers {
            addresses = List.copyOf(addresses);
        }
    }

    /** The sender has these transactions in its mempool; at most 5,000, each by the first eight bytes of its id. */
    record AnnounceTransactions(ShortIds ids) implements Message {}

    /** Asks for transactions that were announced; at most 5,000. */
    record GetTransactions(ShortIds ids) implements Message {}

    /**
     * Answers {@link GetTransactions} where the sender does not have, or will not send again, what is asked for; at
     * most 5,000.
     */
    record TransactionsGone(ShortIds ids) implements Message {}

    /** Transactions of a validator's clients, which it sends to all other validators without a request. */
    record PushedTransactions(List<Transaction> transactions) implements Message {
        public PushedTransactions {
            transactions = List.copyOf(transactions);
        }
    }

    /** An open proposal of a joint account, with all signatures that the sender knows. */
    record SharedProposal(JointProposal proposal) implements Message {}

    /** Whether the sender wants transaction announcements and compact blocks on this link. */
    record WantRelay(boolean wanted) implements Message {}

    /**
     * Answers {@link GetTransactions} with those that the sender has, in one or more messages or none; at most 5,000.
     */
    record Transactions(List<Transaction> transactions) implements Message {
        public Transactions {
            transactions = List.copyOf(transactions);
        }
    }

    /** The sender's canonical tip, sent at every change of it. */
    record AnnounceTip(BlockHeader header, Work work) implements Message {}

    /**
     * Asks for canonical headers after the first locator hash that is canonical at the receiver; at most 64 hashes.
     * Like {@link GetBodies} it is always answered, in request order, even if with an empty list.
     */
    record GetHeaders(List<BlockHash> locator) implements Message {
        public GetHeaders {
            locator = List.copyOf(locator);
        }
    }

    /** Headers in ascending order, each the parent of the next; at most 2,000. Empty: nothing after the locator. */
    record Headers(List<BlockHeader> headers) implements Message {
        public Headers {
            headers = List.copyOf(headers);
        }
    }

    /** Asks for bodies; at most 512. */
    record GetBodies(List<BlockHash> hashes) implements Message {
        public GetBodies {
            hashes = List.copyOf(hashes);
        }
    }

    /**
     * Answers {@link GetBodies}: bodies in the order in which they were asked for. Those that the sender does not have,
     * and any number at the end, are left out; at least the first is there if the sender has it.
     */
    record Bodies(List<EncodedBody> bodies) implements Message {
        public Bodies {
            bodies = List.copyOf(bodies);
        }
    }

    /**
     * A block that the sender connected, as its canonical tip, for a receiver that has most of its transactions.
     *
     * @param work cumulative work, as in {@link AnnounceTip}
     * @param salt makes the short ids of this sender and block unlike all others
     * @param ids of the transactions that are not prefilled, in order, under the key of header and salt
     * @param prefilled transactions that the receiver is likely to lack, ascending by index
     */
    record CompactBlock(BlockHeader header, Work work, long salt, ShortIds ids, List<Prefilled> prefilled)
            implements Message {
        public CompactBlock {
            prefilled = List.copyOf(prefilled);
        }

        /** Transactions of the block. */
        public int size() {
            return ids.size() + prefilled.size();
        }
    }

    /** A transaction with its index in the block, counted from 0. */
    record Prefilled(int index, Transaction transaction) {}

    /** Asks for transactions of a block by their indexes, counted from 0 and ascending. */
    record GetBlockTransactions(BlockHash block, List<Integer> indexes) implements Message {
        public GetBlockTransactions {
            indexes = List.copyOf(indexes);
        }
    }

    /** Answers {@link GetBlockTransactions}, in the order asked; empty if the sender does not have the block. */
    record BlockTransactions(BlockHash block, List<Transaction> transactions) implements Message {
        public BlockTransactions {
            transactions = List.copyOf(transactions);
        }
    }

    /** Asks for the bucket roots of the accounts after a checkpoint block. Always answered, in request order. */
    record GetStateRoots(BlockHash block) implements Message {}

    /**
     * Answers {@link GetStateRoots}.
     *
     * @param pages the 256 pages of bucket roots (docs/internals/protocol.md §6), each its canonical bytes; none if the
     *     sender does not keep that state
     */
    record StateRoots(BlockHash block, List<ByteBuffer> pages) implements Message {
        public StateRoots {
            pages = List.copyOf(pages);
        }
    }

    /**
     * Asks for the accounts of neighbouring buckets after a checkpoint block. Always answered, in request order.
     *
     * @param first the first bucket
     * @param count 1 to 1,024
     * @param part which part of the first bucket, if that is known to be split; else 0. If it is not 0, {@code count}
     *     is 1
     */
    record GetStateChunk(BlockHash block, int first, int count, int part) implements Message {}

    /**
     * Answers {@link GetStateChunk}: the first of the buckets asked for, as many as fit, at least one; or one part of
     * the first, if that has more than {@link StateBucket#PART_ENTRIES} accounts; nothing if the sender does not keep
     * that state.
     *
     * @param part which part of the bucket this is; 0 for whole buckets
     * @param partRoots roots of all parts of the bucket, at least two, which lead to its root; none for whole buckets
     */
    record StateChunk(BlockHash block, int first, List<StateBucket> buckets, int part, List<Hash> partRoots)
            implements Message {
        public StateChunk {
            buckets = List.copyOf(buckets);
            partRoots = List.copyOf(partRoots);
        }

        /** Whole buckets. */
        public StateChunk(BlockHash block, int first, List<StateBucket> buckets) {
            this(block, first, buckets, 0, List.of());
        }

        /** Whether this is a part of one bucket. */
        public boolean isPart() {
            return !partRoots.isEmpty();
        }
    }

    /**
     * Asks for the newest checkpoint from which a node can join. Always answered, in request order.
     *
     * @param trustedHeight of the sender's trusted block, or 0
     */
    record GetBase(long trustedHeight) implements Message {}

    /**
     * Answers {@link GetBase}.
     *
     * @param baseHeight the sender has the blocks above it
     * @param proof which the consensus reads; no bytes if the sender has none
     */
    record Base(long baseHeight, ByteBuffer proof) implements Message {

        /** A copy of the proof. */
        public byte[] proofBytes() {
            return StateMessages.copyOf(proof);
        }
    }

    /** Asks for the headers or the bodies of final blocks from a height down. Always answered, in request order. */
    record GetPast(long top, boolean wantsBodies) implements Message {}

    /**
     * Answers {@link GetPast}.
     *
     * @param page which the chain reads; no bytes if the sender lacks it
     */
    record Past(ByteBuffer page) implements Message {

        /** A copy of the page. */
        public byte[] pageBytes() {
            return StateMessages.copyOf(page);
        }
    }

    /**
     * Asks for what a node needs to join, apart from the genesis. Always answered, in request order.
     *
     * @param height of the block in the join text, or 0
     */
    record GetInvitation(long height) implements Message {}

    /**
     * Answers {@link GetInvitation}.
     *
     * @param block0 its parent is the hash of the genesis
     * @param atHeight the sender's block at the requested height; zero if it has none
     * @param restoreSlot the slot of a restore up to that block, or 0
     * @param proof of a newer final block, as in {@link Base}; no bytes if the requested one is a good trust anchor
     * @param members the text of the sender's list of members, if it has one
     */
    record Invitation(
            BlockHeader block0, BlockHash atHeight, long restoreSlot, ByteBuffer proof, Optional<ByteBuffer> members)
            implements Message {

        /** A copy of the proof. */
        public byte[] proofBytes() {
            return StateMessages.copyOf(proof);
        }
    }

    /** Asks for a page of the encoded genesis, counted from 0. Always answered, in request order. */
    record GetGenesisPage(int number) implements Message {}

    /** Answers {@link GetGenesisPage}. The page after the last one has no bytes. */
    record GenesisPage(ByteBuffer page) implements Message {}

    /** A consensus message of a quorum network; the package that runs it reads the payload. At most 1 MiB. */
    record Consensus(ByteBuffer payload) implements Message {}

    /** Last message before the sender closes the connection. */
    record Goodbye(RejectionReason reason) implements Message {}
}
