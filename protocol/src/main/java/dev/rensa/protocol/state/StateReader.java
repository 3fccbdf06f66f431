package dev.rensa.protocol.state;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;

/** Read access to one state. */
@FunctionalInterface
public interface StateReader {

    /** The entry of a key, or {@link StateKey#absent} if there is none. */
    StateEntry entry(StateKey key);

    /** The entries of many keys, in their order. A storage may read them faster together. */
    default List<StateEntry> entries(List<StateKey> keys) {
        return keys.stream().map(this::entry).toList();
    }

    /** An account; an empty one if it was never used. */
    default AccountState account(PublicKey key) {
        return (AccountState) entry(new AccountKey(key));
    }
}
