package dev.rensa.node.api;

import java.util.Optional;
import java.util.Set;

/**
 * The settings of the API.
 *
 * @param adminKey required for administrative calls; without one, only a test network allows them, on loopback
 * @param holdKey also permits the call with which a backup holds blocks
 * @param maxTransactionBodyBytes maximum body size of a single submission
 * @param maxBatch maximum number of transactions in a batch
 * @param allowedHosts host names under which browsers, and proxies on this machine, may call the node
 */
public record ApiSettings(
        Optional<String> adminKey,
        Optional<String> holdKey,
        int maxTransactionBodyBytes,
        int maxBatch,
        Set<String> allowedHosts) {

    /** Without the keys. */
    @Override
    public String toString() {
        return "ApiSettings[adminKey " + (adminKey.isPresent() ? "set" : "not set") + "]";
    }
}
