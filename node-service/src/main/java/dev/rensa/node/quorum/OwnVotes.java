package dev.rensa.node.quorum;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * This validator's history: its votes since the newest final block, with the certificates and blocks that they depend
 * on. Votes are on the disk before they are sent, so the validator does not contradict itself after a crash.
 * Certificates and blocks are in the same write, because after a power failure they may exist nowhere else. Writer
 * thread only.
 */
final class OwnVotes {
    private static final byte[] VOTES_KEY = key("quorum-votes");
    private static final byte[] VOTER_KEY = key("quorum-voter");
    private static final byte[] CERTIFICATES_KEY = key("quorum-certificates");
    private static final byte[] BLOCK_KEY = key("quorum-block");
    private static final byte[] EARLIER_BLOCKS_KEY = key("quorum-earlier-blocks");
    private static final byte[] FIRST_EPOCH_KEY = key("quorum-first-epoch");
    private static final long NO_EPOCH = -1;

    private final ChainStorage storage;
    private final PublicKey self;
    private final List<Vote> votes = new ArrayList<>();

    /** Whether the storage has a history of this key. A copy of another node's storage has none. */
    private boolean isKnown;

    /** Lowest slot of the epoch in which it may vote. */
    private long fromSlot;

    /** The epoch in which answers have let this node begin without a wait. It applies until the first vote. */
    private long firstEpoch = NO_EPOCH;

    private long highestSlot;
    private Optional<Hash> epoch = Optional.empty();
    private boolean mayHaveEarlierBlocks = true;

    OwnVotes(ChainStorage storage, PublicKey self) {
        this.storage = storage;
        this.self = self;
        byte[] stored = storage.get(Column.META, VOTES_KEY);
        byte[] voter = storage.get(Column.META, VOTER_KEY);
        if (stored != null && (voter == null || PublicKey.of(voter).equals(self))) {
            ByteReader.decodeAll(stored, this::read);
            list(FIRST_EPOCH_KEY, ByteReader::readU63).forEach(number -> firstEpoch = number);
        }
    }

    private List<Vote> read(ByteReader reader) {
        long from = reader.readU63();
        long highest = reader.readU63();
        List<Vote> stored = reader.readList(Integer.MAX_VALUE, Vote.BYTES, Vote::read);
        if (stored.stream().allMatch(vote -> vote.validator().equals(self))) {
            isKnown = true;
            fromSlot = from;
            highestSlot = highest;
            votes.addAll(stored);
            epoch = stored.stream().findFirst().map(vote -> vote.statement().epoch());
        }
        return stored;
    }

    /** Whether anything of a history is stored. */
    boolean isKnown() {
        return isKnown;
    }

    /** Whether no lost vote matters: none was lost, or the validator has waited and has voted since. */
    boolean isComplete() {
        return isKnown && highestSlot >= fromSlot;
    }

    long highestSlot() {
        return highestSlot;
    }

    long fromSlot() {
        return fromSlot;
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

    /**
     * Permits voting from a slot.
     *
     * @param slot 0 if no vote was lost
     * @param recovered lost votes that peers have returned
     */
    void permitFrom(long slot, List<Vote> recovered) {
        permit(slot, recovered, NO_EPOCH);
    }

    /**
     * Permits voting without a wait, if this node begins as soon as it can. The validators of an epoch may have left long
     * ago, so their answers say nothing about later epochs.
     */
    void permitAsNew(EpochState state) {
        permit(0, List.of(), nextEpochAsValidator(state));
    }

    private long nextEpochAsValidator(EpochState state) {
        return state.epoch() + (state.validators().contains(self) ? 0 : 1);
    }

    private void permit(long slot, List<Vote> recovered, long onlyInEpoch) {
        recovered.stream().filter(vote -> !votes.contains(vote)).forEach(votes::add);
        fromSlot = slot;
        if (slot > 0) {
            highestSlot = Math.min(highestSlot, slot - 1);
        }
        isKnown = true;
        firstEpoch = onlyInEpoch;
        List<Long> stored = onlyInEpoch == NO_EPOCH ? List.of() : List.of(onlyInEpoch);
        save(new StorageBatch().put(Column.META, FIRST_EPOCH_KEY, bytes(stored, ByteWriter::writeU63)));
    }

    /**
     * Writes votes to the disk.
     *
     * @param certificates all since the newest final block
     * @param notarized the block that one of the votes notarizes
     * @param earlier other blocks that can still become final
     */
    void add(List<Vote> cast, List<Certificate> certificates, Optional<Block> notarized, List<Block> earlier) {
        votes.addAll(cast);
        cast.forEach(
                vote -> highestSlot = Math.max(highestSlot, vote.statement().slot()));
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

    private static void write(ByteWriter writer, Block block) {
        byte[] bytes = block.toBytes();
        writer.writeU63(bytes.length).writeBytes(bytes);
    }

    private static <T> byte[] bytes(List<T> list, BiConsumer<ByteWriter, T> element) {
        return new ByteWriter(512).writeList(list, element).toBytes();
    }

    private void save(StorageBatch batch) {
        ByteWriter writer = new ByteWriter(2 * Long.BYTES + Integer.BYTES + votes.size() * Vote.BYTES);
        writer.writeU63(fromSlot).writeU63(highestSlot).writeList(votes, (w, vote) -> vote.write(w));
        storage.commit(batch.put(Column.META, VOTES_KEY, writer.toBytes()).put(Column.META, VOTER_KEY, self.toBytes()));
        storage.sync();
    }

    /** Forgets the votes of earlier slots and epochs. The next write removes them from the disk. */
    void keepOnlyAfter(EpochState state) {
        Hash present = state.epochId();
        if (firstEpoch != NO_EPOCH && highestSlot == 0 && firstEpoch != nextEpochAsValidator(state)) {
            isKnown = false;
        }
        // A new epoch may begin with a slot below the one that the validator waited for.
        if (isComplete() && !epoch.orElse(present).equals(present)) {
            fromSlot = 0;
        }
        epoch = Optional.of(present);
        votes.removeIf(vote -> vote.statement().slot() <= state.tipSlot()
                || !vote.statement().epoch().equals(present));
    }

    private static byte[] key(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }
}
