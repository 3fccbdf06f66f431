package dev.rensa.wallet.key;

import java.io.Serial;

/** An imported mnemonic or account already belongs to a wallet. */
public final class WalletExistsException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    WalletExistsException(WalletId holder) {
        super("wallet " + holder + " holds this mnemonic or account already: use that one");
    }
}
