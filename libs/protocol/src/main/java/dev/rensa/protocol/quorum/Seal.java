package dev.rensa.protocol.quorum;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * R-Q4: from rules 3 on, the block after a checkpoint commits to the validators and their ballots. A node can then begin
 * at the checkpoint without earlier headers. The hash of a later block also fixes the validators, so that former ones
 * cannot hide a change from a node that trusts this block.
 */
public final class Seal {

    /** A shorter interval would leave no header for ballots. */
    private static final long MIN_INTERVAL = 3;

    /** The proof of a base has the headers of two intervals, and must fit into one message. */
    private static final long MAX_INTERVAL = 2_000;

    private Seal() {}

    /** Whether the field for the state root holds a seal in a block of these rules and this height. */
    public static boolean isAt(long checkpointInterval, int rules, long height) {
        return rules >= RulesVersion.REFUNDS
                && checkpointInterval >= MIN_INTERVAL
                && checkpointInterval <= MAX_INTERVAL
                && height > 1
                && height % checkpointInterval == 1;
    }

    /** Whether a header holds a seal. */
    public static boolean isIn(BlockHeader header, long checkpointInterval) {
        return isAt(checkpointInterval, header.version(), header.height());
    }

    /**
     * The seal of an epoch.
     *
     * @param changes the encoded list of all changes so far, so that none can be replaced by one of a lost history
     * @param ballots the key that each validator wants to add or remove
     */
    public static Hash of(Hash epochId, byte[] changes, Map<PublicKey, PublicKey> ballots) {
        ByteWriter writer =
                new ByteWriter(Hash.LENGTH + Integer.BYTES).writeFixed(epochId).writeBytes(changes);
        return Hash.of(
                Sha256.taggedHash("rensa/seal", writeBallots(writer, ballots).toBytes()));
    }

    /** Writes a list of validators' keys in ascending order, each followed by its ballot. */
    public static ByteWriter writeBallots(ByteWriter writer, Map<PublicKey, PublicKey> ballots) {
        return writer.writeList(
                List.copyOf(new TreeMap<>(ballots).entrySet()),
                (w, ballot) -> w.writeFixed(ballot.getKey()).writeFixed(ballot.getValue()));
    }

    /** Reads what {@link #writeBallots} wrote. */
    public static Map<PublicKey, PublicKey> readBallots(ByteReader reader) {
        Map<PublicKey, PublicKey> ballots = new TreeMap<>();
        reader.readList(
                Validators.MAX_SIZE,
                2 * PublicKey.LENGTH,
                r -> ballots.put(
                        r.readFixed(PublicKey.LENGTH, PublicKey::of), r.readFixed(PublicKey.LENGTH, PublicKey::of)));
        return ballots;
    }
}
