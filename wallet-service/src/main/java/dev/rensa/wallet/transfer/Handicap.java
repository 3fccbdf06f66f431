package dev.rensa.wallet.transfer;

/** What keeps a replica from serving its accounts. The least serious comes first. */
public enum Handicap {
    NONE(0),
    /** It follows its signed transfers, but signs nothing. */
    VAULT_LOCKED(1),
    NO_NODE(2);

    private final int rank;

    Handicap(int rank) {
        this.rank = rank;
    }

    public static Handicap of(boolean lacksNode, boolean isLocked) {
        return lacksNode ? NO_NODE : isLocked ? VAULT_LOCKED : NONE;
    }

    /** The stored form, which replicas compare. */
    public int rank() {
        return rank;
    }
}
