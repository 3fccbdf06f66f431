package dev.rensa.protocol.text;

import java.nio.charset.CharacterCodingException;

/** Reads a key that travels in an HTTP header, which cannot carry a line end or white space at its ends. */
public final class HeaderKey {

    private HeaderKey() {}

    /** The key in a setting or a variable. A Kubernetes Secret that was made from a file keeps all its characters. */
    public static String of(String text) {
        return DocumentText.withoutMark(text).strip();
    }

    /** Refuses bytes that are no text, because no client could send such a key. */
    public static String ofFile(byte[] content) throws CharacterCodingException {
        return of(DocumentText.decodeExactly(content));
    }
}
