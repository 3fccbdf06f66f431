package dev.rensa.wallet.api.admin;

import java.util.Locale;

/** Why a wallet cannot pay now. */
public enum Obstacle {
    DATABASE(true, "The database takes no writes. Read the cause in `stalledTasks`, or in the log."),
    NO_NODE(true, "No node is usable. Read each node's `reason`, and start one."),
    VAULT_LOCKED(true, "The vault is locked. Unlock it on the wallet's page, or with POST /vault/unlock."),
    TOO_MANY_OPEN_TRANSFERS(true, "The limit of open transfers is reached. Find out why they do not become final."),
    RESTORE_UNCONFIRMED(
            false,
            "The database went back, so revoked keys and cards may be valid again. Only an administrator of the settings"
                    + " is admitted, and no payment is signed. Check and confirm with `rensa wallet review`."),
    CANNOT_WRITE(false, "Some payments fail in the database. Read the cause in `stalledTasks`."),
    RECOVERY_STUCK(false, "The recovery phase takes too long. Read what it waits for in `recovery`."),
    STANDSTILL(false, "The network makes no blocks, so no payment becomes final and sales are refused.");

    private final boolean refusesTransfers;
    private final String detail;

    Obstacle(boolean refusesTransfers, String detail) {
        this.refusesTransfers = refusesTransfers;
        this.detail = detail;
    }

    /** The name in API and metrics. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether every new transfer is refused. Otherwise a transfer can be accepted, and waits. */
    boolean refusesTransfers() {
        return refusesTransfers;
    }

    String detail() {
        return detail;
    }
}
