package dev.rensa.wallet.policy;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.wallet.policy.PolicyStore.Claim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Caches the policies of a store that no other process writes. An entry is dropped after the new policy is committed
 * and before the client gets its response. Thread-safe.
 */
public final class RememberedPolicies implements PolicyStore {

    /** Maximum number of cached policies, each with up to 1,000 recipients. The cache is cleared when it is full. */
    private static final int MAX_KNOWN = 256;

    private final PolicyStore store;
    private final Consumer<Runnable> afterWrites;

    /** Removal waits for a running read, so a stale policy is never cached after a change. */
    private final Map<String, Optional<Policy>> known = new ConcurrentHashMap<>();

    /**
     * Creates an empty cache.
     *
     * @param afterWrites runs an action after the thread's transaction commits or fails
     */
    public RememberedPolicies(PolicyStore store, Consumer<Runnable> afterWrites) {
        this.store = store;
        this.afterWrites = afterWrites;
    }

    @Override
    public Optional<Policy> find(String wallet) {
        if (known.size() >= MAX_KNOWN && !known.containsKey(wallet)) {
            forget();
        }
        return known.computeIfAbsent(wallet, store::find);
    }

    @Override
    public void save(String wallet, Policy policy) {
        change(wallet, () -> store.save(wallet, policy));
    }

    @Override
    public void saveKeepingAssets(String wallet, Policy policy) {
        change(wallet, () -> store.saveKeepingAssets(wallet, policy));
    }

    /** In a larger transaction the policy applies only after the commit. After a failure its state is unknown. */
    private void change(String wallet, Runnable write) {
        try {
            write.run();
        } finally {
            afterWrites.accept(() -> known.remove(wallet));
        }
    }

    @Override
    public Optional<Excess> count(String wallet, List<Claim> claims, long nowMillis, long sinceMillis) {
        return store.count(wallet, claims, nowMillis, sinceMillis);
    }

    @Override
    public long counted(String wallet, @Nullable AssetId asset, long sinceMillis) {
        return store.counted(wallet, asset, sinceMillis);
    }

    @Override
    public void release(String name) {
        store.release(name);
    }

    @Override
    public void forget() {
        known.clear();
    }
}
