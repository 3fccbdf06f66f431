package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.Labels;
import dev.rensa.explorer.api.view.ValidatorsInfo.NodeProblem;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What every page has around its content.
 *
 * @param lang language of the page
 * @param theme {@code light}, {@code dark} or {@code system}
 * @param section which entry of the navigation the page belongs to, empty if to none
 * @param address the page's own path and query
 * @param symbol the coin's, empty before a network is known
 * @param lab whether a node has a lab, in which links are cut on purpose
 * @param quorum whether validators make blocks final; otherwise blocks are mined
 * @param standstill why no block becomes final although one should; absent if all is well
 * @param attendance absent where blocks are mined, and while no node reports the validators
 * @param names public names by address, or by the key of a joint account's signer
 * @param wallet address of the wallet; absent if none is configured
 * @param signOut link that ends the session; empty if the reader has not signed in
 * @param assets whether the network's rules have assets
 * @param aheadMillis how far a lab has moved the ledger's clock
 * @param ledgerMillis the time of the ledger
 * @param windowStartMillis the time of the oldest block; absent if the index has deleted none
 * @param lacksHistory whether the index stands still, because no node has its next block
 */
public record Shell(
        String lang,
        String theme,
        String section,
        String address,
        String symbol,
        boolean lab,
        boolean quorum,
        @Nullable NodeProblem standstill,
        NetworkActivity activity,
        @Nullable Attendance attendance,
        Map<String, String> names,
        @Nullable String wallet,
        String signOut,
        boolean assets,
        long aheadMillis,
        long ledgerMillis,
        @Nullable Long windowStartMillis,
        boolean lacksHistory) {

    /** Whether payments have to wait, because no block can become final. */
    public boolean stalled() {
        return standstill != null || (attendance != null && attendance.lacksQuorum());
    }

    public boolean missesValidators() {
        return attendance != null && !attendance.missing().isEmpty();
    }

    public boolean troubled() {
        return activity.troubled() || missesValidators();
    }

    /** Whether a node's sentence on a transaction in this state would speak of mining, although nobody mines here. */
    public boolean speaksOfMining(String state) {
        return quorum && (state.equals("pending") || state.equals("queued"));
    }

    /** The names of signers by their keys. */
    public Map<String, String> signerNames() {
        Map<String, String> signers = new TreeMap<>(names);
        signers.keySet().removeIf(named -> !Labels.isSignerKey(named));
        return signers;
    }

    /** The public name of an address; null if it has none. */
    public @Nullable String nameOf(String account) {
        return names.get(account);
    }

    /** The public name of an address, or else its short form. */
    public String nameOrShort(String account) {
        return names.getOrDefault(account, Formats.shortened(account));
    }

    /**
     * The relative path to the home page, used as the base of all links. It also works behind a proxy that strips a
     * path prefix.
     */
    public String root() {
        return rootOf(address);
    }

    static String rootOf(String address) {
        String path = address.split("[?#]", 2)[0];
        int folders =
                (int) path.chars().skip(1).filter(character -> character == '/').count();
        return folders == 0 ? "." : String.join("/", Collections.nCopies(folders, ".."));
    }

    /** The page's own address, encoded as a value in a query. */
    public String here() {
        return URLEncoder.encode(address, StandardCharsets.UTF_8);
    }
}
