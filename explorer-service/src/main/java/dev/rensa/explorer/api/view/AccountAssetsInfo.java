package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The assets of an account, as a node has them now. */
public record AccountAssetsInfo(String address, List<HeldInfo> assets, boolean whole, long height) {

    /** One asset of the account. */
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

    /** One lot. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record HeldLotInfo(@Nullable String lastDay, long amount, String quantity) {}
}
