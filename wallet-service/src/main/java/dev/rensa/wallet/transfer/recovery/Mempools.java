package dev.rensa.wallet.transfer.recovery;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import java.util.Map;

/**
 * What the own nodes have reported since the database went back.
 *
 * @param missingNodes those that have not reported, by address or name
 * @param nextNonces for each account with pending transactions that the database lacks, the nonce after them. Such an
 *     account signs no payment until blocks have used all lower nonces
 */
public record Mempools(List<String> missingNodes, Map<PublicKey, Long> nextNonces) {
    /** The normal case. */
    public static final Mempools SETTLED = new Mempools(List.of(), Map.of());

    /** 0 for an account that need not wait. */
    public long nextNonceOf(PublicKey account) {
        return nextNonces.getOrDefault(account, 0L);
    }

    /** Names the missing nodes and the way out, to follow another sentence. Empty if none is missing. */
    public String advice() {
        return missingNodes.isEmpty()
                ? ""
                : ". Start " + String.join(", ", missingNodes)
                        + ". If a node and its data are gone for good, call POST /restore/skip-nodes";
    }
}
