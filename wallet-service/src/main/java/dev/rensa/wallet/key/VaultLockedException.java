package dev.rensa.wallet.key;

import java.io.Serial;

/** The vault is locked, so no secret can be decrypted. */
public final class VaultLockedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    VaultLockedException() {
        super("the wallet is locked: an administrator can unlock it with POST /vault/unlock");
    }
}
