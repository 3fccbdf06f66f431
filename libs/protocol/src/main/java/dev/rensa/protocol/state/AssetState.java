package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.RejectionReason;

/**
 * An asset: {@code u16 length ‖ definition ‖ issuer ‖ u64 issued ‖ u64 redeemed}.
 *
 * @param id the hash of the definition
 * @param issued all units that were ever issued, whatever was revoked. No amount of the asset is larger than this
 *     together with all refunds, so none can overflow
 * @param redeemed all units that were ever redeemed, whatever was refunded
 */
public record AssetState(AssetId id, AssetDefinition definition, PublicKey issuer, long issued, long redeemed)
        implements HashedEntry {

    /** An asset right after its definition. */
    public static AssetState of(AssetDefinition definition) {
        return new AssetState(definition.id(), definition, definition.creator(), 0, 0);
    }

    static HashedEntry read(ByteReader reader) {
        AssetId id = AssetId.read(reader);
        byte[] bytes = reader.readSized16(AssetDefinition.MAX_BYTES);
        if (bytes.length == 0) {
            return new AssetKey(id).absent();
        }
        AssetDefinition definition = AssetDefinition.decode(bytes);
        if (!definition.id().equals(id)) {
            throw new MalformedException(
                    RejectionReason.NOT_CANONICAL, "the id of an asset is not the hash of its definition");
        }
        PublicKey issuer = reader.readFixed(PublicKey.LENGTH, PublicKey::of);
        return new AssetState(id, definition, issuer, reader.readU63(), reader.readU63());
    }

    public AssetState withIssuer(PublicKey newIssuer) {
        return new AssetState(id, definition, newIssuer, issued, redeemed);
    }

    /** Adds to the totals. */
    public AssetState plus(long moreIssued, long moreRedeemed) {
        return new AssetState(
                id, definition, issuer, Math.addExact(issued, moreIssued), Math.addExact(redeemed, moreRedeemed));
    }

    @Override
    public AssetKey stateKey() {
        return new AssetKey(id);
    }

    @Override
    public boolean isEmpty() {
        return false;
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeSized16(definition.toBytes())
                .writeFixed(issuer)
                .writeU63(issued)
                .writeU63(redeemed);
    }
}
