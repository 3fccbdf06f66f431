package dev.rensa.wallet.policy;

import java.util.Optional;

/** Stores policies and the spending counted against them. Safe for concurrent threads and replicas. */
public interface PolicyStore {

    /** Returns the policy of a wallet. Empty if none was ever set, in which case the wallet has no approvals. */
    Optional<Policy> find(String wallet);

    /** Sets the policy of a wallet in place of the former one. */
    void save(String wallet, Policy policy);

    /**
     * Atomically counts an amount against the daily limit, so that concurrent requests cannot exceed it. Each name
     * counts once, with its largest amount.
     *
     * @param name at most 64 characters, which no other wallet uses
     * @param maxDay most mon since {@code sinceMillis}, this sum included
     */
    Counted count(String name, String wallet, long cost, long maxDay, long nowMillis, long sinceMillis);

    /** Releases the claim of a call that accepted nothing. The amount stays counted while other calls hold the name. */
    void release(String name);

    /** Drops cached policies after they were written outside this store. */
    default void forget() {}

    /** The result of counting an amount. */
    enum Counted {
        YES,
        /** The limit has no room for it; nothing was counted. */
        BEYOND_THE_LIMIT,
        /** A smaller sum is counted under this name, and the limit has no room for the difference. */
        SMALLER_BEFORE
    }
}
