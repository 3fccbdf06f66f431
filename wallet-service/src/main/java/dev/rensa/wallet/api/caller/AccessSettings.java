package dev.rensa.wallet.api.caller;

import java.util.Set;

/**
 * Settings for access control and rate limits.
 *
 * @param allowedHosts additional host names that local clients may use, in lower case
 * @param tokens whether OIDC tokens are taken
 * @param requestsPerSecond maximum requests per second of one key, one token or the local machine
 * @param unknownPerSecond maximum requests per second of one address without a valid key
 */
public record AccessSettings(
        Set<String> allowedHosts, boolean tokens, double requestsPerSecond, double unknownPerSecond) {

    /** Header that brings an API key. */
    public static final String KEY_HEADER = "X-Rensa-Api-Key";
}
