package dev.rensa.wallet.backup;

/** Counts what an administrator checks after a loss of data. */
public interface Inventory {

    Counts count();

    /**
     * What the database has now.
     *
     * @param cards those that are valid
     * @param waitingTransfers those that are not signed yet
     */
    record Counts(long cards, long policies, long webhooks, long erasedWallets, long waitingTransfers) {}
}
