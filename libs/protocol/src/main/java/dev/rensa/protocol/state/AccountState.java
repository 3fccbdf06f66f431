package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;

/**
 * An account as a leaf of the state: {@code key ‖ u64 balance ‖ u64 nextNonce}.
 *
 * @param nextNonce nonce of its next transaction, which is also how many it has made
 */
public record AccountState(PublicKey key, Amount balance, long nextNonce) implements StateEntry {

    /** Width of a leaf in bytes. */
    public static final int BYTES = PublicKey.LENGTH + 2 * Long.BYTES;

    static AccountState read(ByteReader reader) {
        PublicKey key = reader.readFixed(PublicKey.LENGTH, PublicKey::of);
        return new AccountState(key, Amount.ofMon(reader.readU63()), reader.readU63());
    }

    /** The state of an account that does not exist. */
    public static AccountState absent(PublicKey key) {
        return new AccountState(key, Amount.ZERO, 0);
    }

    @Override
    public AccountKey stateKey() {
        return new AccountKey(key);
    }

    @Override
    public boolean isEmpty() {
        return balance.isZero() && nextNonce == 0;
    }

    @Override
    public int size() {
        return BYTES;
    }

    @Override
    public void write(ByteWriter writer) {
        writer.writeFixed(key).writeU63(balance.mon()).writeU63(nextNonce);
    }
}
