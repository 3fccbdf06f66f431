package dev.rensa.protocol.text;

import java.nio.charset.StandardCharsets;

/** Decodes a document that any tool may have saved. */
public final class DocumentText {
    private DocumentText() {}

    /** The text without a byte order mark. Windows tools write UTF-16, which begins with one. */
    public static String decode(byte[] bytes) {
        boolean isWide = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe;
        String text = new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
