package dev.rensa.node.quorum;

import dev.rensa.node.chain.ChainStorage;
import dev.rensa.node.chain.Column;
import dev.rensa.node.chain.StorageBatch;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * This validator's votes that are still relevant, and the block that it last voted for. Votes are written to disk
 * before they are sent, so the validator does not contradict itself after a crash. Writer thread only.
 */
final class OwnVotes {
    private static final byte[] VOTES_KEY = "quorum-votes".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] BLOCK_KEY = "quorum-block".getBytes(StandardCharsets.US_ASCII);

    private final ChainStorage storage;
    private final List<Vote> votes = new ArrayList<>();

    /** Whether this validator has ever voted with this storage. */
    private boolean known;

    /** Lowest slot in which it may vote. */
    private long fromSlot;

    private long highestSlot;

    OwnVotes(ChainStorage storage) {
        this.storage = storage;
        byte[] stored = storage.get(Column.META, VOTES_KEY);
        if (stored != null) {
            known = true;
            ByteReader.decodeAll(stored, reader -> {
                fromSlot = reader.readU63();
                highestSlot = reader.readU63();
                votes.addAll(reader.readList(Integer.MAX_VALUE, Vote.BYTES, Vote::read));
                return votes;
            });
        }
    }

    /** Whether a vote history exists. It is missing after the loss of a volume. */
    boolean isKnown() {
        return known;
    }

    long highestSlot() {
        return highestSlot;
    }

    long fromSlot() {
        return fromSlot;
    }

    /** The block that this validator voted for last. */
    Optional<Block> block() {
        return Optional.ofNullable(storage.get(Column.META, BLOCK_KEY)).map(Block::decode);
    }

    Optional<Vote> find(long slot, VoteKind kind) {
        return votes.stream()
                .filter(vote ->
                        vote.statement().slot() == slot && vote.statement().kind() == kind)
                .findFirst();
    }

    List<Vote> all() {
        return List.copyOf(votes);
    }

    /** Starts or continues the vote history, and permits voting from the given slot. */
    void permitFrom(long slot) {
        fromSlot = slot;
        known = true;
        save(new StorageBatch());
    }

    /** Writes votes to the disk, and the block that one of them notarizes. */
    void add(List<Vote> cast, Optional<Block> notarized) {
        votes.addAll(cast);
        cast.forEach(
                vote -> highestSlot = Math.max(highestSlot, vote.statement().slot()));
        StorageBatch batch = new StorageBatch();
        notarized.ifPresent(block -> batch.put(Column.META, BLOCK_KEY, block.toBytes()));
        save(batch);
    }

    private void save(StorageBatch batch) {
        ByteWriter writer = new ByteWriter(2 * Long.BYTES + Integer.BYTES + votes.size() * Vote.BYTES);
        writer.writeU63(fromSlot).writeU63(highestSlot).writeList(votes, (w, vote) -> vote.write(w));
        storage.commit(batch.put(Column.META, VOTES_KEY, writer.toBytes()));
        storage.sync();
    }

    /** Forgets the votes of earlier slots and epochs. The next write removes them from the disk. */
    void keepOnlyAfter(EpochState state) {
        Hash epoch = state.epochId();
        votes.removeIf(vote -> vote.statement().slot() <= state.tipSlot()
                || !vote.statement().epoch().equals(epoch));
    }
}
