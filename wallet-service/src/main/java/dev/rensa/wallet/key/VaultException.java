package dev.rensa.wallet.key;

import java.io.Serial;

/** Secrets cannot be decrypted. The message gives the cause and the remedy, and never contains a secret. */
public class VaultException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    public VaultException(String message) {
        super(message);
    }

    public VaultException(String message, Throwable cause) {
        super(message, cause);
    }
}
