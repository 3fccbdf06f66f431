package dev.rensa.wallet.key;

import java.io.Serial;

/** A reference, or an imported mnemonic or account, already belongs to a wallet. */
public final class WalletExistsException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    /** Another wallet has the reference. */
    public WalletExistsException() {
        super("another wallet has this reference already: see GET /wallets?reference=");
    }

    WalletExistsException(WalletId holder) {
        super("wallet " + holder + " holds these recovery words or this account already: use that one");
    }
}
