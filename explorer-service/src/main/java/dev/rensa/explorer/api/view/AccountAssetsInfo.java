package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The assets of an account, as a node has them now.
 *
 * @param assets those of which it has unexpired lots or a standing, by symbol
 * @param whole false if the account has more lots than one response reads. Assets are missing then, but each
 *     listed one has its true amount. The node's API lists all
 */
public record AccountAssetsInfo(String address, List<HeldInfo> assets, boolean whole, long height) {

    /**
     * One asset of the account.
     *
     * @param amount sum of the lots, in the asset's smallest unit
     * @param quantity the same as a decimal number
     * @param member whether the issuer has admitted the account
     * @param lots those that have not expired, in the order in which they do
     */
    public record HeldInfo(
            String asset,
            String symbol,
            String name,
            int decimals,
            long amount,
            String quantity,
            boolean frozen,
            boolean member,
            List<HeldLotInfo> lots) {}

    /**
     * One lot.
     *
     * @param lastDay absent if it never expires
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record HeldLotInfo(@Nullable String lastDay, long amount, String quantity) {}
}
