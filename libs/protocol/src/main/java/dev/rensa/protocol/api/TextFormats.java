package dev.rensa.protocol.api;

/** Patterns and examples of the texts that all three APIs take. */
public final class TextFormats {
    /** A hash, an id or a key, in lower or upper case. */
    public static final String HASH = "^[0-9a-fA-F]{64}$";

    public static final String HASH_EXPECTED = "must have 64 hexadecimal digits";

    /** A node's key in either form. A pattern cannot verify the checksum. */
    public static final String NODE_KEY =
            "^([0-9a-fA-F]{64}|validator1[ac-hj-np-z02-9]{59}|VALIDATOR1[AC-HJ-NP-Z02-9]{59})$";

    public static final String NODE_KEY_EXPECTED = HASH_EXPECTED + ", or be a key that begins with validator1p";

    /** An address of any network, in lower or upper case. A pattern cannot verify the checksum. */
    public static final String ADDRESS = "^([a-z]{1,16}1[ac-hj-np-z02-9]{59}|[A-Z]{1,16}1[AC-HJ-NP-Z02-9]{59})$";

    /** An address as responses write it. */
    public static final String WRITTEN_ADDRESS = "^[a-z]{1,16}1[ac-hj-np-z02-9]{59}$";

    /** The address of the development network's faucet, so that accidental payments are not lost. */
    public static final String EXAMPLE_ADDRESS = "rns1p5az389tn2d5l9mxleq5upam5az80zvpaledj7pxm42es556alhtqd0av5m";

    private TextFormats() {}
}
