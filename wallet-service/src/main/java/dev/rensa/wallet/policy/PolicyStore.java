package dev.rensa.wallet.policy;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores policies and the spending counted against them. Safe for concurrent threads and replicas. */
public interface PolicyStore {

    /** Returns the policy of a wallet. Empty if none was ever set, in which case the wallet has no approvals. */
    Optional<Policy> find(String wallet);

    /** Sets the policy of a wallet in place of the former one. */
    void save(String wallet, Policy policy);

    /** The same, except that the stored assets stay as they are. */
    void saveKeepingAssets(String wallet, Policy policy);

    /**
     * Atomically counts amounts against their daily limits, all or none, so that concurrent requests cannot exceed
     * them. Each name counts once, with its largest amount.
     *
     * @param claims at most one for the coin and one for each asset
     * @param sinceMillis the start of the time that the limits cover
     * @return the first claim for which there is no room; empty if all were counted
     */
    Optional<Excess> count(String wallet, List<Claim> claims, long nowMillis, long sinceMillis);

    /** What is counted after a time: of an asset, or of the coin if that is null. */
    long counted(String wallet, @Nullable AssetId asset, long sinceMillis);

    /** Releases the claim of a call that accepted nothing. The amount stays counted while other calls hold the name. */
    void release(String name);

    /** Drops cached policies after they were written outside this store. */
    default void forget() {}

    /**
     * An amount to count.
     *
     * @param name at most 64 characters, which no other wallet and no other asset uses
     * @param asset null for the coin
     * @param maxDay the limit, this amount included
     */
    record Claim(String name, @Nullable AssetDefinition asset, long amount, long maxDay) {}

    /**
     * A claim for which its limit has no room.
     *
     * @param smallerBefore whether a smaller amount is counted under its name
     */
    record Excess(Claim claim, boolean smallerBefore) {}
}
