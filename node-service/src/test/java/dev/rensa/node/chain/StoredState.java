package dev.rensa.node.chain;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads a storage directly, bypassing the chain. */
public final class StoredState {
    private StoredState() {}

    public static SortedMap<PublicKey, Account> accounts(StorageReader storage) {
        SortedMap<PublicKey, Account> accounts = new TreeMap<>();
        storage.scan(
                Column.ACCOUNTS,
                new byte[0],
                null,
                (key, value) -> accounts.put(PublicKey.of(key), Account.ofStored(value)));
        return accounts;
    }
}
