package dev.rensa.client.receipt;

/** What a verifier needs of a block's header (docs/internals/protocol.md, 5). Hashes are in hexadecimal digits. */
record ProofHeader(
        String hash,
        long rules,
        long height,
        String parent,
        String transactionsRoot,
        String ballot,
        long timeMillis,
        long slot,
        boolean endsEpoch) {

    static final int NEWEST_RULES = 5;

    private static final int BYTES = 160;

    static ProofHeader of(String text) {
        byte[] bytes = ProofBytes.unhex(text, BYTES);
        ProofBytes in = new ProofBytes(bytes);
        long rules = in.unsigned(4);
        ProofBytes.require(rules >= 1 && rules <= NEWEST_RULES, "the rules of its block are unknown to this library");
        long height = in.u64();
        String parent = ProofBytes.hex(in.hash32());
        String root = ProofBytes.hex(in.hash32());
        String ballot = ProofBytes.hex(in.hash32());
        long timeMillis = in.u64();
        // The target and the proposer.
        in.bytes(4 + ProofBytes.HASH_BYTES);
        // R-Q1: the nonce is twice the slot, and odd for a change of the validators.
        long nonce = in.u64();
        return new ProofHeader(
                ProofBytes.hex(ProofBytes.hash(ProofBytes.hash(bytes))),
                rules,
                height,
                parent,
                root,
                ballot,
                timeMillis,
                nonce / 2,
                nonce % 2 == 1);
    }
}
