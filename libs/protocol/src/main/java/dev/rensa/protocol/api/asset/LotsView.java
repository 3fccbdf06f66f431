package dev.rensa.protocol.api.asset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The assets of an account, without waiting transactions.
 *
 * @param known whether the ledger knows the account, so that it may send
 * @param nextNonce nonce of its next transaction. The lots include all transactions with lower nonces
 * @param lots by asset, and for each asset by last day. Lots that never expire come last
 * @param standings for the assets whose issuers have admitted or frozen the account
 * @param next give it as {@code after} for the following lots; absent on the last page
 * @param height of the block that this was read at
 * @param timeMillis the ledger time that this was read at
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LotsView(
        String address,
        boolean known,
        long nextNonce,
        List<LotView> lots,
        List<StandingView> standings,
        @Nullable String next,
        long height,
        long timeMillis) {

    /**
     * The amount of one asset with one last day.
     *
     * @param lastDay absent if the lot never expires
     * @param expired whether the last day has passed. Such a lot is listed until somebody clears it
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LotView(String asset, @Nullable String lastDay, long amount, boolean expired) {}

    /** What the issuer of an asset has decided about the account. */
    public record StandingView(String asset, boolean member, boolean frozen) {}
}
