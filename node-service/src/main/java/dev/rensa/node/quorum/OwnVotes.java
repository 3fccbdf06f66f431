package dev.rensa.node.quorum;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.quorum.VoteHistory.Bounded;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Keeps this validator's votes since the newest final block on the disk, so that it does not contradict them after a
 * crash. Writer thread only.
 *
 * <p>Example: the validator votes to notarize block A in slot 8, after a quorum has skipped slot 7.
 *
 * <ol>
 *   <li>{@link #add} checks that the vote is the first of its kind in slot 8, and that no lost vote can be there.
 *   <li>It writes the vote, block A and the certificate of slot 7 in one batch, and syncs. After a power failure the
 *       block and the certificate may exist nowhere else.
 *   <li>Only then does {@link Validator} send the vote.
 *   <li>When A is final, {@link #keepOnlyAfter} forgets the vote. The next write removes it from the disk.
 * </ol>
 */
final class OwnVotes {
    private static final byte[] VOTES_KEY = key("quorum-votes");
    private static final byte[] VOTER_KEY = key("quorum-voter");
    private static final byte[] CERTIFICATES_KEY = key("quorum-certificates");
    private static final byte[] BLOCK_KEY = key("quorum-block");
    private static final byte[] EARLIER_BLOCKS_KEY = key("quorum-earlier-blocks");
    private static final byte[] BOUND_KEY = key("quorum-lost-votes");

    /** Releases up to 0.7 wrote it when they let a new validator vote without a wait. */
    private static final byte[] FIRST_EPOCH_KEY = key("quorum-first-epoch");

    private final ChainStorage storage;
    private final PublicKey self;
    private final List<Vote> votes = new ArrayList<>();

    private VoteHistory history = new VoteHistory.Unknown();
    private long highestSlot;
    private boolean mayHaveEarlierBlocks = true;

    /** The value of {@link #VOTES_KEY}. Its slot is 0 for a complete history. */
    private record Stored(long fromSlot, long highestSlot, List<Vote> votes) {

        static Stored read(ByteReader reader) {
            return new Stored(
                    reader.readU63(), reader.readU63(), reader.readList(Integer.MAX_VALUE, Vote.BYTES, Vote::read));
        }
    }

    /**
     * Reads the stored votes. A copy of another node's storage has none of this key.
     *
     * @param present the state after the newest final header
     */
    OwnVotes(ChainStorage storage, PublicKey self, EpochState present) {
        this.storage = storage;
        this.self = self;
        byte[] bytes = storage.get(Column.META, VOTES_KEY);
        byte[] voter = storage.get(Column.META, VOTER_KEY);
        if (bytes != null && (voter == null || PublicKey.of(voter).equals(self))) {
            Stored stored = ByteReader.decodeAll(bytes, Stored::read);
            if (stored.votes().stream().allMatch(vote -> vote.validator().equals(self))) {
                history = historyOf(stored, present);
                highestSlot = stored.highestSlot();
                votes.addAll(stored.votes());
            }
        }
    }

    private VoteHistory historyOf(Stored stored, EpochState present) {
        if (stored.fromSlot() == 0) {
            boolean isUnusedPermit = stored.highestSlot() == 0
                    && !list(FIRST_EPOCH_KEY, ByteReader::readU63).isEmpty();
            return isUnusedPermit ? new VoteHistory.Unknown() : new VoteHistory.Complete();
        }
        for (Bounded bound : list(BOUND_KEY, OwnVotes::readBound)) {
            if (bound.fromSlot() == stored.fromSlot()) {
                return bound;
            }
        }
        // Releases up to 0.7 stored the slot without its epoch. A vote that was cast since names the epoch.
        boolean isOfPresentEpoch = stored.votes().stream()
                .map(Vote::statement)
                .anyMatch(
                        cast -> cast.slot() >= stored.fromSlot() && cast.epoch().equals(present.epochId()));
        return isOfPresentEpoch ? new Bounded(present.epoch(), stored.fromSlot(), false) : new VoteHistory.Unknown();
    }

    private static Bounded readBound(ByteReader reader) {
        return new Bounded(reader.readU63(), reader.readU63(), reader.readU8() == 1);
    }

    private static void writeBound(ByteWriter writer, Bounded bound) {
        writer.writeU63(bound.epoch()).writeU63(bound.fromSlot()).writeU8(bound.maySkipEarlier() ? 1 : 0);
    }

    VoteHistory history() {
        return history;
    }

    /** Whether the store has every vote of this key, or knows where the lost ones end. */
    boolean isKnown() {
        return !(history instanceof VoteHistory.Unknown);
    }

    /** The highest slot in which the store expects a vote of this key, whether it has that vote or has lost it. */
    long highestSlot() {
        return history instanceof Bounded bound ? Math.max(highestSlot, bound.fromSlot() - 1) : highestSlot;
    }

    /** The stored blocks. Some may be outdated. */
    List<Block> blocks() {
        List<Block> blocks = new ArrayList<>(
                list(EARLIER_BLOCKS_KEY, reader -> Block.decode(reader.readBytes(Math.toIntExact(reader.readU63())))));
        Optional.ofNullable(storage.get(Column.META, BLOCK_KEY))
                .map(Block::decode)
                .ifPresent(blocks::add);
        return blocks;
    }

    /** The stored certificates, by ascending slot. Some may be outdated. */
    List<Certificate> certificates() {
        return list(CERTIFICATES_KEY, Certificate::read);
    }

    private <T> List<T> list(byte[] key, Function<ByteReader, T> element) {
        byte[] stored = storage.get(Column.META, key);
        return stored == null
                ? List.of()
                : ByteReader.decodeAll(stored, reader -> reader.readList(Integer.MAX_VALUE, Long.BYTES, element));
    }

    boolean has(long slot, VoteKind kind) {
        for (Vote vote : votes) {
            if (vote.statement().slot() == slot && vote.statement().kind() == kind) {
                return true;
            }
        }
        return false;
    }

    /** The highest slot of a vote since the newest final block, or 0. */
    long newestSlot() {
        return votes.stream().mapToLong(vote -> vote.statement().slot()).max().orElse(0);
    }

    List<Vote> all() {
        return List.copyOf(votes);
    }

    /** Stores that this key has never voted, unless the store knows better. */
    void markFirstStart() {
        if (!isKnown()) {
            history = new VoteHistory.Complete();
            save(new StorageBatch().delete(Column.META, FIRST_EPOCH_KEY));
        }
    }

    /**
     * Stores where the lost votes end.
     *
     * @param recovered lost votes that peers have returned
     */
    void bound(Bounded bound, List<Vote> recovered) {
        recovered.stream().filter(vote -> !votes.contains(vote)).forEach(votes::add);
        history = bound;
        // Release 0.7 takes a higher slot for the end of the wait, and may open this store after a rollback.
        highestSlot = Math.min(highestSlot, bound.fromSlot() - 1);
        save(new StorageBatch()
                .put(Column.META, BOUND_KEY, bytes(List.of(bound), OwnVotes::writeBound))
                .delete(Column.META, FIRST_EPOCH_KEY));
    }

    /** Takes what final blocks have shown about a bound. It needs no write, because a restart sees the same blocks. */
    void conclude(VoteHistory shown) {
        history = shown;
    }

    /**
     * Writes votes to the disk.
     *
     * @param certificates all since the newest final block
     * @param notarized the block that one of the votes notarizes
     * @param earlier other blocks that can still become final
     * @throws AssertionError if a vote breaks an invariant. The node then stops, and the vote is never sent
     */
    void add(List<Vote> cast, List<Certificate> certificates, Optional<Block> notarized, List<Block> earlier) {
        for (Vote vote : cast) {
            requireSafe(vote);
            votes.add(vote);
            highestSlot = Math.max(highestSlot, vote.statement().slot());
        }
        StorageBatch batch = new StorageBatch();
        batch.put(Column.META, CERTIFICATES_KEY, bytes(certificates, (writer, each) -> each.write(writer)));
        notarized.ifPresent(block -> {
            batch.put(Column.META, BLOCK_KEY, block.toBytes());
            if (mayHaveEarlierBlocks || !earlier.isEmpty()) {
                batch.put(Column.META, EARLIER_BLOCKS_KEY, bytes(earlier, OwnVotes::write));
            }
            mayHaveEarlierBlocks = !earlier.isEmpty();
        });
        save(batch);
    }

    /** Checks what {@link Validator} has decided. A failure is a bug, and no peer can cause one. */
    private void requireSafe(Vote vote) {
        VoteStatement cast = vote.statement();
        boolean isSkip = cast.kind() == VoteKind.SKIP;
        if (isSkip ? !history.coversSkipIn(cast.slot()) : !history.coversVotesIn(cast.slot())) {
            throw broken("no vote in a slot that may have a lost vote", cast);
        }
        if (has(cast.slot(), cast.kind())) {
            throw broken("one vote of each kind per slot", cast);
        }
        if (votes.stream().anyMatch(vote::contradicts)) {
            throw broken("a slot is either skipped or finalized", cast);
        }
    }

    private static AssertionError broken(String invariant, VoteStatement cast) {
        return new AssertionError("This validator stops, because its vote " + cast.kind() + " in slot " + cast.slot()
                + " would break the invariant \"" + invariant + "\". The vote was not sent. Please report this bug.");
    }

    private static void write(ByteWriter writer, Block block) {
        byte[] bytes = block.toBytes();
        writer.writeU63(bytes.length).writeBytes(bytes);
    }

    private static <T> byte[] bytes(List<T> list, BiConsumer<ByteWriter, T> element) {
        return new ByteWriter(512).writeList(list, element).toBytes();
    }

    private void save(StorageBatch batch) {
        ByteWriter writer = new ByteWriter(2 * Long.BYTES + Integer.BYTES + votes.size() * Vote.BYTES);
        long fromSlot = history instanceof Bounded bound ? bound.fromSlot() : 0;
        writer.writeU63(fromSlot).writeU63(highestSlot).writeList(votes, (w, vote) -> vote.write(w));
        storage.commit(batch.put(Column.META, VOTES_KEY, writer.toBytes()).put(Column.META, VOTER_KEY, self.toBytes()));
        storage.sync();
    }

    /** Forgets the votes of earlier slots and epochs. The next write removes them from the disk. */
    void keepOnlyAfter(EpochState state) {
        Hash present = state.epochId();
        votes.removeIf(vote -> vote.statement().slot() <= state.tipSlot()
                || !vote.statement().epoch().equals(present));
    }

    private static byte[] key(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }
}
