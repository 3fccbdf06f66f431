package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Sha256;
import java.util.Arrays;

/**
 * The key of an entry that is not an account: a hash of its kind and name, then the kind. The hash spreads the entries
 * of one holder or asset over all buckets. The entry's value begins with the name.
 */
public sealed interface HashedKey extends StateKey
        permits AssetKey,
                SymbolKey,
                LotKey,
                StandingKey,
                CalendarKey,
                KnownAccountKey,
                GuardianKey,
                ReversalKey,
                HoldKey,
                PolicyKey {

    /** Width in bytes. */
    int BYTES = Sha256.LENGTH + 1;

    /** At least 0x80. The same byte of an account is below that, because it begins the balance. */
    int kind();

    /** Writes the fields that identify the entry among those of its kind. */
    void writeName(ByteWriter writer);

    @Override
    default byte[] toBytes() {
        ByteWriter name = new ByteWriter(72).writeU8(kind());
        writeName(name);
        byte[] key = Arrays.copyOf(Sha256.taggedHash("rensa/entry", name.toBytes()), BYTES);
        key[Sha256.LENGTH] = (byte) kind();
        return key;
    }

    @Override
    default int bucket() {
        byte[] key = toBytes();
        return ((key[0] & 0xff) << Byte.SIZE) | (key[1] & 0xff);
    }

    @Override
    HashedEntry absent();
}
