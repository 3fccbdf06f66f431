package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Arrays;

/** An entry with a {@link HashedKey}: {@code key ‖ name ‖ content}. Such entries exist from rules 2 on. */
public sealed interface HashedEntry extends StateEntry
        permits AssetState,
                UndefinedAsset,
                SymbolState,
                Lot,
                Standing,
                CalendarSum,
                KnownAccount,
                Guardian,
                ReversalSum,
                OpenHold,
                ChangedPolicy {

    /**
     * Reads an entry, which may be empty.
     *
     * @throws MalformedException if the form is not canonical, or the key is not the hash of the name
     */
    static HashedEntry read(ByteReader reader) {
        byte[] key = reader.readBytes(HashedKey.BYTES);
        int kind = key[Sha256.LENGTH] & 0xff;
        HashedEntry entry = switch (kind) {
            case AssetKey.KIND -> AssetState.read(reader);
            case SymbolKey.KIND -> SymbolState.read(reader);
            case LotKey.KIND -> Lot.read(reader);
            case StandingKey.KIND -> Standing.read(reader);
            case CalendarKey.KIND -> CalendarSum.read(reader);
            case KnownAccountKey.KIND -> KnownAccount.read(reader);
            case GuardianKey.KIND -> Guardian.read(reader);
            case ReversalKey.KIND -> ReversalSum.read(reader);
            case HoldKey.KIND -> OpenHold.read(reader);
            case PolicyKey.KIND -> ChangedPolicy.read(reader);
            default ->
                throw new MalformedException(
                        RejectionReason.MALFORMED, "state entries of the kind " + kind + " are unknown");
        };
        if (!Arrays.equals(key, entry.stateKey().toBytes())) {
            throw new MalformedException(
                    RejectionReason.NOT_CANONICAL, "the key of a state entry is not the hash of its name");
        }
        return entry;
    }

    @Override
    HashedKey stateKey();

    /** Writes what follows the name. */
    void writeContent(ByteWriter writer);

    /** What follows the key: the name, then the content. */
    default byte[] valueBytes() {
        ByteWriter value = new ByteWriter(96);
        stateKey().writeName(value);
        writeContent(value);
        return value.toBytes();
    }

    @Override
    default int size() {
        return HashedKey.BYTES + valueBytes().length;
    }

    @Override
    default void write(ByteWriter writer) {
        stateKey().writeName(writer.writeBytes(stateKey().toBytes()));
        writeContent(writer);
    }
}
