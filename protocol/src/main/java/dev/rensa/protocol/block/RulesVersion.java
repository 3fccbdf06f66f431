package dev.rensa.protocol.block;

/** The versions of the rules. A header's {@code version} names the rules of its block. */
public final class RulesVersion {

    /** The coin alone. Networks that mine keep these rules. */
    public static final int COIN = 1;

    /** Adds ledger time, assets and transactions of version 2. */
    public static final int ASSETS = 2;

    /** The newest rules that this program knows. */
    public static final int NEWEST = ASSETS;

    private RulesVersion() {}

    public static boolean isKnown(int version) {
        return version >= COIN && version <= NEWEST;
    }
}
