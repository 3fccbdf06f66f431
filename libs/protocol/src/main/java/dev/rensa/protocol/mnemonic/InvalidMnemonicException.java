package dev.rensa.protocol.mnemonic;

import java.io.Serial;

/**
 * A text is not a BIP-39 mnemonic. The message says what is wrong and never repeats the words, because all but one of
 * them may be correct.
 */
public final class InvalidMnemonicException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    public InvalidMnemonicException(String message) {
        super(message);
    }
}
