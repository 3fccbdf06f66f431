package dev.rensa.node.quorum.rules;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import java.nio.charset.StandardCharsets;

/** The version for which the operator has armed this node, by the setting or by a stored call. Writer thread only. */
public final class ArmingOrder {

    private static final byte[] KEY = "quorum-arming".getBytes(StandardCharsets.US_ASCII);

    private final ChainStorage storage;
    private final int setting;
    private Call call;

    private record Call(int rules, boolean isForced) {}

    /**
     * Reads the stored call.
     *
     * @param setting {@code rensa.arm-rules}, or 0
     */
    public ArmingOrder(ChainStorage storage, int setting) {
        this.storage = storage;
        this.setting = setting;
        byte[] stored = storage.get(Column.META, KEY);
        this.call = stored == null
                ? new Call(0, false)
                : ByteReader.decodeAll(stored, reader -> new Call(reader.readU31(), reader.readU8() == 1));
    }

    /** 0 if there is no order. A later program may have stored a version that this one does not know. */
    int rules() {
        return Math.min(RulesVersion.NEWEST, Math.max(setting, call.rules()));
    }

    int setting() {
        return setting;
    }

    /** Whether the operator wants these rules even while nodes are connected that do not know them. */
    boolean isForced(int rules) {
        return call.isForced() && call.rules() >= rules;
    }

    void store(int rules, boolean isForced) {
        call = new Call(rules, isForced);
        ByteWriter writer = new ByteWriter(Integer.BYTES + 1).writeU31(rules).writeU8(isForced ? 1 : 0);
        storage.commit(new StorageBatch().put(Column.META, KEY, writer.toBytes()));
        storage.sync();
    }
}
