package dev.rensa.wallet.policy;

import dev.rensa.wallet.asset.AssetChoice;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores approvals. Safe for use by several threads and several replicas. */
public interface ApprovalStore {

    /**
     * Writes a new one; false if {@link Approval#MAX_WAITING} of its wallet wait, or one has its idempotency key.
     *
     * @param sinceMillis older requests no longer count as waiting
     */
    boolean add(Approval approval, long sinceMillis);

    Optional<Approval> find(String id);

    Optional<Approval> findByIdempotencyKey(String network, String wallet, String key);

    /** Approves a waiting request; false if it was already decided. */
    boolean approve(String id, String by, long atMillis);

    /** Refuses a request that is waiting, or approved without a transfer. Returns false otherwise. */
    boolean refuse(String id, String by, long atMillis);

    /** Ends the doubt whether the original wallet has paid a request from a backup. */
    void markUnpaid(String id);

    /** Records the transfer of an approval, unless one is already recorded. */
    void linkTransfer(String id, String transferId);

    /**
     * Returns a page of approvals that are waiting, or approved without a transfer, newest first.
     *
     * @param sinceMillis omits older requests
     * @param before only older ones than the one of this id, when given
     * @param limit 1 to 1,000
     */
    List<Approval> listOpen(
            long sinceMillis, List<String> wallets, AssetChoice choice, @Nullable String before, int limit);

    /** The same for those that are too old for {@link #listOpen}. */
    List<Approval> listExpired(
            long untilMillis, List<String> wallets, AssetChoice choice, @Nullable String before, int limit);

    /**
     * A page, newest first.
     *
     * @param state only of that state
     * @param wallets only of the wallets with these ids; empty for all
     * @param before only older ones than the one of this id, when given
     * @param limit 1 to 1,000
     */
    List<Approval> list(String state, List<String> wallets, AssetChoice choice, @Nullable String before, int limit);

    /** Like {@link #list} for the approvals with an idempotency key. A null state selects all states. */
    List<Approval> listWithKey(
            String key,
            @Nullable String state,
            List<String> wallets,
            AssetChoice choice,
            @Nullable String before,
            int limit);
}
