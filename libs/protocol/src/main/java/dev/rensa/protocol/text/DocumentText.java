package dev.rensa.protocol.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Decodes a text file that any tool may have saved. Windows tools write UTF-16, or UTF-8 with a byte order mark. */
public final class DocumentText {

    private static final String MARK = "\uFEFF";

    /** UTF-32 comes first, because one of its marks begins like one of UTF-16. */
    private static final List<Charset> MARKED = List.of(
            StandardCharsets.UTF_32LE,
            StandardCharsets.UTF_32BE,
            StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE,
            StandardCharsets.UTF_8);

    private DocumentText() {}

    /** The text without its mark. Bytes of another encoding become U+FFFD, which does no harm in a comment. */
    public static String decode(byte[] bytes) {
        return withoutMark(new String(bytes, charsetOf(bytes)));
    }

    /** The same for a text in which every character counts, such as a genesis document. */
    public static String decodeExactly(byte[] bytes) throws CharacterCodingException {
        return withoutMark(
                charsetOf(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    }

    /** The encoding that a byte order mark names. */
    public static Optional<Charset> markedCharset(byte[] bytes) {
        return MARKED.stream()
                .filter(charset -> {
                    byte[] mark = MARK.getBytes(charset);
                    return Arrays.equals(mark, 0, mark.length, bytes, 0, Math.min(mark.length, bytes.length));
                })
                .findFirst();
    }

    public static String withoutMark(String text) {
        return text.startsWith(MARK) ? text.substring(1) : text;
    }

    private static Charset charsetOf(byte[] bytes) {
        return markedCharset(bytes).orElse(StandardCharsets.UTF_8);
    }
}
