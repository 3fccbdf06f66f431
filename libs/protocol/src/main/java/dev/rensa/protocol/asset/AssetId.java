package dev.rensa.protocol.asset;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.Bytes32;

/** The id of an asset: the tagged hash of its {@link AssetDefinition}. */
public final class AssetId extends Bytes32 implements Comparable<AssetId> {

    /** Thirty-two zero bytes. No asset has this id. */
    public static final AssetId ZERO = new AssetId(new byte[LENGTH], 0);

    private AssetId(byte[] source, int offset) {
        super(source, offset);
    }

    /**
     * Takes exactly 32 bytes.
     *
     * @throws IllegalArgumentException if there are more or fewer
     */
    public static AssetId of(byte[] bytes) {
        return new AssetId(requireLength(bytes), 0);
    }

    /**
     * Reads 64 hexadecimal digits.
     *
     * @throws IllegalArgumentException if the text is anything else
     */
    public static AssetId fromHex(String hex) {
        return new AssetId(parseHex(hex), 0);
    }

    public static AssetId read(ByteReader reader) {
        return reader.readFixed(LENGTH, AssetId::new);
    }

    @Override
    public int compareTo(AssetId other) {
        return compareBytes(other);
    }
}
