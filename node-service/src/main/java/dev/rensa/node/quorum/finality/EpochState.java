package dev.rensa.node.quorum.finality;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.quorum.Validators;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The validator state at one block, derived from the headers.
 *
 * @param tip the block
 * @param tipSlot slot in which the block was finalized; for the last block of an epoch, in which it was made
 * @param epoch number of the current validator set, from 0
 * @param validators the validators that vote on the next block
 * @param ballots the key that each validator wants to add or remove
 */
public record EpochState(
        BlockHash tip, long tipSlot, long epoch, Validators validators, Map<PublicKey, PublicKey> ballots) {

    public EpochState {
        ballots = Collections.unmodifiableMap(new TreeMap<>(ballots));
    }

    public static EpochState begin(BlockHash block0, Validators validators) {
        return new EpochState(block0, 0, 0, validators, Map.of());
    }

    /** The state after a block that has no room for a ballot. */
    EpochState after(BlockHash block, BlockHeader header) {
        return new EpochState(block, Proposal.of(header).slot(), epoch, validators, ballots);
    }

    /**
     * The state after a block whose leader asks for a change of validators, or for none.
     *
     * @param ballot key to add or remove (R-Q2); the zero key for none
     */
    EpochState after(BlockHash block, BlockHeader header, PublicKey ballot) {
        long slot = Proposal.of(header).slot();
        PublicKey leader = validators.leader(slot);
        Map<PublicKey, PublicKey> changed = new TreeMap<>(ballots);
        if (validators.canChangeBy(ballot)) {
            changed.put(leader, ballot);
        } else {
            changed.remove(leader);
        }
        long agreeing = changed.values().stream().filter(ballot::equals).count();
        return agreeing >= validators.quorum()
                ? new EpochState(block, slot, epoch + 1, validators.changedBy(ballot), Map.of())
                : new EpochState(block, slot, epoch, validators, changed);
    }

    /** The epoch id used in votes. */
    public Hash epochId() {
        return validators.epochId(epoch);
    }

    EpochState finalizedIn(long slot) {
        return new EpochState(tip, slot, epoch, validators, ballots);
    }

    byte[] toBytes() {
        ByteWriter writer = new ByteWriter(256);
        writer.writeFixed(tip).writeU63(tipSlot).writeU63(epoch);
        writer.writeList(validators.keys(), ByteWriter::writeFixed);
        return Seal.writeBallots(writer, ballots).toBytes();
    }

    static EpochState read(ByteReader reader) {
        BlockHash tip = reader.readFixed(BlockHash.LENGTH, BlockHash::of);
        long slot = reader.readU63();
        long epoch = reader.readU63();
        Validators validators = new Validators(reader.readList(
                Validators.MAX_SIZE, PublicKey.LENGTH, r -> r.readFixed(PublicKey.LENGTH, PublicKey::of)));
        return new EpochState(tip, slot, epoch, validators, Seal.readBallots(reader));
    }
}
