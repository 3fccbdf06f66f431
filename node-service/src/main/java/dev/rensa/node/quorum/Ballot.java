package dev.rensa.node.quorum;

import dev.rensa.node.chain.ChainStorage;
import dev.rensa.node.chain.Column;
import dev.rensa.node.chain.StorageBatch;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import java.nio.charset.StandardCharsets;

/**
 * The key that this validator votes to add or remove. It is persisted, because a block without it would withdraw the
 * vote after a restart. Writer thread only.
 */
final class Ballot {
    private static final byte[] KEY = "quorum-ballot".getBytes(StandardCharsets.US_ASCII);

    private final ChainStorage storage;
    private Wish wish;

    private record Wish(PublicKey key, boolean shouldBeValidator) {

        private static Wish read(ByteReader reader) {
            return new Wish(reader.readFixed(PublicKey.LENGTH, PublicKey::of), reader.readU8() == 1);
        }
    }

    Ballot(ChainStorage storage) {
        this.storage = storage;
        byte[] stored = storage.get(Column.META, KEY);
        this.wish = stored == null ? new Wish(PublicKey.ZERO, false) : ByteReader.decodeAll(stored, Wish::read);
    }

    /** What the headers of this validator must name: the key to add or remove, or the zero key if nothing is to be changed. */
    PublicKey against(Validators validators) {
        boolean isOpen =
                validators.canChangeBy(wish.key()) && validators.contains(wish.key()) != wish.shouldBeValidator();
        return isOpen ? wish.key() : PublicKey.ZERO;
    }

    void set(PublicKey key, boolean shouldBeValidator) {
        wish = new Wish(key, shouldBeValidator);
        ByteWriter writer = new ByteWriter(PublicKey.LENGTH + 1).writeFixed(key).writeU8(shouldBeValidator ? 1 : 0);
        storage.commit(new StorageBatch().put(Column.META, KEY, writer.toBytes()));
        storage.sync();
    }
}
