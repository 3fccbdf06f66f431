package dev.rensa.protocol.quorum;

import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import java.util.ArrayList;
import java.util.List;

/**
 * The validators of one epoch, in the order of their keys.
 *
 * @param keys 1 to {@value #MAX_SIZE}, each once
 */
public record Validators(List<PublicKey> keys) {

    /** Maximum number of validators: a certificate names its signers by the bits of one number. */
    public static final int MAX_SIZE = 63;

    /**
     * Sorts the keys.
     *
     * @throws IllegalArgumentException if there are none, too many, one twice, or the zero key
     */
    public Validators {
        keys = keys.stream().sorted().toList();
        if (keys.isEmpty() || keys.size() > MAX_SIZE) {
            throw new IllegalArgumentException("there must be 1 to " + MAX_SIZE + " validators, not " + keys.size());
        }
        if (keys.stream().distinct().count() < keys.size()) {
            throw new IllegalArgumentException("a validator is listed twice");
        }
        if (keys.getFirst().isZero()) {
            throw new IllegalArgumentException("the zero key cannot be a validator");
        }
    }

    public int size() {
        return keys.size();
    }

    /** The number of malicious validators that the ledger tolerates. */
    public int tolerated() {
        return new FaultTolerance(keys.size()).malicious();
    }

    /** The number of matching votes required for a decision. */
    public int quorum() {
        return new FaultTolerance(keys.size()).quorum();
    }

    /** The validators take turns. */
    public PublicKey leader(long slot) {
        return keys.get((int) (slot % keys.size()));
    }

    /** The index of a key, −1 for one that is not a validator. */
    public int indexOf(PublicKey key) {
        return keys.indexOf(key);
    }

    public boolean contains(PublicKey key) {
        return keys.contains(key);
    }

    /**
     * The epoch id in the votes of these validators. It commits to the keys, so that votes cannot be presented as a
     * quorum of another set.
     *
     * @param number of the epoch, from 0
     */
    public Hash epochId(long number) {
        ByteWriter writer = new ByteWriter(Long.BYTES + Integer.BYTES + keys.size() * PublicKey.LENGTH);
        writer.writeU63(number).writeList(keys, ByteWriter::writeFixed);
        return Hash.of(Sha256.taggedHash("rensa/epoch", writer.toBytes()));
    }

    /** Whether {@link #changedBy} gives a permitted set. */
    public boolean canChangeBy(PublicKey key) {
        return !key.isZero() && (contains(key) ? size() > 1 : size() < MAX_SIZE);
    }

    /** The set without this key if it contains the key, else with it. */
    public Validators changedBy(PublicKey key) {
        List<PublicKey> changed = new ArrayList<>(keys);
        if (!changed.remove(key)) {
            changed.add(key);
        }
        return new Validators(changed);
    }
}
