package dev.rensa.protocol.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a new node needs to join a network (docs/internals/protocol-peers.md §10). The text is public and permits
 * nothing. It has only letters and digits, so that neither a shell nor a chat program changes it.
 *
 * @param peer the peer port of the inviting node
 * @param nodeKey the key of that node
 * @param network the hash of block 0
 * @param group that node's {@code rensa.peer.group}: 1 to 255 bytes without control characters
 * @param block a recent final block; empty on a mining network
 */
public record JoinText(
        Endpoint peer, PublicKey nodeKey, BlockHash network, Optional<String> group, Optional<FinalBlock> block) {

    private static final String PREFIX = "join";
    private static final int VERSION = 1;
    private static final int RADIX = 36;
    private static final int CHECKSUM_BYTES = 4;
    private static final int MAX_GROUP_BYTES = 255;
    private static final int USUAL_BYTES = 200;

    /** The longest text of this version has about 1,000 digits. */
    private static final Pattern FORM = Pattern.compile(PREFIX + "[1-9a-z][0-9a-z]{9,2000}");

    /** A block that the inviter knows to be final. */
    public record FinalBlock(long height, BlockHash hash) {}

    public JoinText {
        if (group.filter(text -> !isGroup(text)).isPresent()) {
            throw new IllegalArgumentException(
                    "a join text takes a peer group of 1 to " + MAX_GROUP_BYTES + " bytes without control characters");
        }
    }

    /** Whether a peer group fits into a join text. */
    public static boolean isGroup(String text) {
        return !text.isEmpty()
                && text.getBytes(UTF_8).length <= MAX_GROUP_BYTES
                && text.chars().noneMatch(Character::isISOControl);
    }

    /**
     * Reads a text. White space is ignored, because mail programs break long lines.
     *
     * @throws InvalidJoinTextException if it is damaged, or of a later version
     */
    public static JoinText parse(String text) {
        String word = text.replaceAll("\\s", "");
        if (!FORM.matcher(word).matches()) {
            throw damaged("it must be one long word of letters and digits that begins with \"" + PREFIX + "\"");
        }
        byte[] bytes = new BigInteger(word.substring(PREFIX.length()), RADIX).toByteArray();
        byte[] content = Arrays.copyOf(bytes, bytes.length - CHECKSUM_BYTES);
        if (!word.equals(spell(content))) {
            throw damaged("its checksum is wrong, so a part is missing or mistyped");
        }
        try {
            return ByteReader.decodeAll(content, JoinText::read);
        } catch (MalformedException | IllegalArgumentException _) {
            throw damaged("its content is malformed");
        }
    }

    private static JoinText read(ByteReader reader) {
        if (reader.readU8() != VERSION) {
            throw new InvalidJoinTextException("The join text comes from a later release. Upgrade this program.");
        }
        return new JoinText(
                new Endpoint(new String(reader.readSized16(Endpoint.MAX_HOST_LENGTH), UTF_8), reader.readU16()),
                reader.readFixed(PublicKey.LENGTH, PublicKey::of),
                reader.readFixed(BlockHash.LENGTH, BlockHash::of),
                Optional.of(new String(reader.readSized16(MAX_GROUP_BYTES), UTF_8))
                        .filter(group -> !group.isEmpty()),
                reader.readFlag()
                        ? Optional.of(
                                new FinalBlock(reader.readU63(), reader.readFixed(BlockHash.LENGTH, BlockHash::of)))
                        : Optional.empty());
    }

    private static InvalidJoinTextException damaged(String why) {
        return new InvalidJoinTextException("The join text is damaged: " + why + ". Copy the whole text again.");
    }

    /** The text for a content, with its checksum. */
    static String spell(byte[] content) {
        byte[] bytes = Arrays.copyOf(content, content.length + CHECKSUM_BYTES);
        System.arraycopy(Sha256.taggedHash("rensa/join-text", content), 0, bytes, content.length, CHECKSUM_BYTES);
        return PREFIX + new BigInteger(1, bytes).toString(RADIX);
    }

    /** The text that {@link #parse} reads. */
    @Override
    public String toString() {
        ByteWriter writer = new ByteWriter(USUAL_BYTES)
                .writeU8(VERSION)
                .writeSized16(peer.host().getBytes(UTF_8))
                .writeU16(peer.port())
                .writeFixed(nodeKey)
                .writeFixed(network)
                .writeSized16(group.orElse("").getBytes(UTF_8))
                .writeFlag(block.isPresent());
        block.ifPresent(it -> writer.writeU63(it.height()).writeFixed(it.hash()));
        return spell(writer.toBytes());
    }
}
