package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.RejectionReason;

/**
 * One leaf of the state. Its canonical bytes are those of its key, followed by its value. Storage, undo records, state
 * roots and snapshots handle all kinds of entries alike.
 *
 * <p>A new kind needs a {@link HashedEntry}, a {@link HashedKey}, and a case in {@link HashedEntry#read}.
 */
public sealed interface StateEntry permits AccountState, HashedEntry {

    /** Bytes of the smallest entry. */
    int MIN_BYTES = AccountState.BYTES;

    /** Bytes of the largest entry, a policy with the most keys. */
    int MAX_BYTES = ChangedPolicy.MAX_BYTES;

    /** Bytes of the longest key. */
    int MAX_KEY_BYTES = HashedKey.BYTES;

    /**
     * Reads one entry of a state; bytes may follow it.
     *
     * @throws MalformedException if the form is not canonical, or the entry is empty
     */
    static StateEntry read(ByteReader reader) {
        StateEntry entry = readPossiblyEmpty(reader);
        if (entry.isEmpty()) {
            throw new MalformedException(
                    RejectionReason.NOT_CANONICAL,
                    "a state must not contain an empty entry, such as an account without coins and transactions");
        }
        return entry;
    }

    /**
     * Reads one entry of an undo record, where an empty entry says that the key did not exist.
     *
     * @throws MalformedException if the form is not canonical
     */
    static StateEntry readPossiblyEmpty(ByteReader reader) {
        return reader.peekU8(PublicKey.LENGTH) < 0x80 ? AccountState.read(reader) : HashedEntry.read(reader);
    }

    StateKey stateKey();

    /** Whether it is indistinguishable from one that never existed. No state contains such an entry. */
    boolean isEmpty();

    /** Length of the canonical bytes. */
    int size();

    /** Writes the key, then the value. */
    void write(ByteWriter writer);

    /** The canonical bytes. */
    default byte[] toBytes() {
        ByteWriter writer = new ByteWriter(size());
        write(writer);
        return writer.toBytes();
    }
}
