package dev.rensa.client.receipt;

import dev.rensa.client.json.JsonObject;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * Reads canonical bytes (docs/internals/protocol.md, 1), and hashes them. Wrong input throws {@link
 * IllegalArgumentException}.
 */
final class ProofBytes {

    static final int HASH_BYTES = 32;
    static final int SIGNATURE_BYTES = 64;

    private final ByteBuffer rest;

    ProofBytes(byte[] bytes) {
        this.rest = ByteBuffer.wrap(bytes);
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** A field that the document does not prove could be taken for proven. */
    static void requireFields(JsonObject json, List<String> names) {
        require(
                json.names().equals(Set.copyOf(names)) && names.stream().allMatch(json::has),
                "it must have exactly the fields " + String.join(", ", names));
    }

    static byte[] unhex(String text) {
        require(
                text.length() % 2 == 0 && text.chars().allMatch(c -> (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f')),
                "a part of it is not in lower-case hexadecimal digits");
        return HexFormat.of().parseHex(text);
    }

    static byte[] unhex(String text, int length) {
        require(text.length() == 2 * length, "a part of it has the wrong length");
        return unhex(text);
    }

    static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    static byte[] number(long value, int length) {
        return Arrays.copyOfRange(
                ByteBuffer.allocate(Long.BYTES).putLong(value).array(), Long.BYTES - length, Long.BYTES);
    }

    static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    static byte[] hash(byte[]... parts) {
        MessageDigest digest = digest();
        Arrays.stream(parts).forEach(digest::update);
        return digest.digest();
    }

    /** The tagged hash of BIP-340. */
    static byte[] tagged(String tag, byte[]... parts) {
        MessageDigest digest = digest();
        byte[] prefix = hash(tag.getBytes(StandardCharsets.UTF_8));
        digest.update(prefix);
        digest.update(prefix);
        Arrays.stream(parts).forEach(digest::update);
        return digest.digest();
    }

    byte[] bytes(int length) {
        require(length <= rest.remaining(), "a part of it is too short");
        byte[] bytes = new byte[length];
        rest.get(bytes);
        return bytes;
    }

    byte[] hash32() {
        return bytes(HASH_BYTES);
    }

    /** An unsigned number of up to eight bytes, below 2^63. */
    long unsigned(int length) {
        long value = new BigInteger(1, bytes(length)).longValue();
        require(value >= 0, "a number in it is too large");
        return value;
    }

    long u64() {
        return unsigned(Long.BYTES);
    }

    byte[] sized16() {
        return bytes((int) unsigned(2));
    }

    String text16(int maxBytes) {
        byte[] bytes = sized16();
        String text = new String(bytes, StandardCharsets.UTF_8);
        require(
                bytes.length <= maxBytes && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes),
                "a text in it is too long or not UTF-8");
        return text;
    }

    int position() {
        return rest.position();
    }

    /** The bytes that were read from an earlier position on. */
    byte[] since(int position) {
        byte[] bytes = new byte[rest.position() - position];
        rest.get(position, bytes);
        return bytes;
    }

    boolean hasMore() {
        return rest.hasRemaining();
    }

    void end() {
        require(!hasMore(), "a part of it is too long");
    }
}
