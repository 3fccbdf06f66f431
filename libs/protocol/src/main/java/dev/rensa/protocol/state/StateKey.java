package dev.rensa.protocol.state;

/**
 * Names one {@link StateEntry}. Senders choose keys, and with them hash codes. Each kind of key is therefore
 * {@link Comparable} to itself, which keeps a hash map fast when codes collide. Keys of several kinds
 * need a {@link MixedKeyMap}.
 */
public sealed interface StateKey permits AccountKey, HashedKey {

    /** The bytes that order the entries of a state. The first two are the bucket. */
    byte[] toBytes();

    /** The bucket that the entry lies in, 0 to 65,535. */
    int bucket();

    /** The empty entry that stands for this key while the state has none. */
    StateEntry absent();
}
