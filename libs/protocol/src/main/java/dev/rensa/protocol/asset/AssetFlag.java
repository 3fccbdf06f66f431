package dev.rensa.protocol.asset;

/** A property of an asset that is fixed by its definition. */
public enum AssetFlag {
    /** Holders may transfer it to other accounts. */
    TRANSFERABLE(1),
    /** Only accounts that the issuer has admitted may receive it. */
    MEMBERS_ONLY(2),
    /** The issuer may freeze accounts and reclaim lots. */
    CONTROLLABLE(4);

    private final int bit;

    AssetFlag(int bit) {
        this.bit = bit;
    }

    /** Its value in the byte of flags. */
    int bit() {
        return bit;
    }
}
