package dev.rensa.wallet.key;

import java.io.Serial;

/** The passphrase or master secret is wrong. */
public final class WrongSecretException extends VaultException {

    @Serial
    private static final long serialVersionUID = 1L;

    WrongSecretException(String message, Throwable cause) {
        super(message, cause);
    }
}
