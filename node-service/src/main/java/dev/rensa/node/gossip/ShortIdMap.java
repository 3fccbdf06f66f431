package dev.rensa.node.gossip;

import com.carrotsearch.hppc.LongObjectHashMap;
import com.carrotsearch.hppc.procedures.ObjectProcedure;
import java.util.function.Consumer;

/** A map keyed by short ids, hashed like {@link ShortIdSet}. */
final class ShortIdMap<V> extends LongObjectHashMap<V> {

    private final long secret;

    /** Takes a secret from the node's source of randomness. */
    ShortIdMap(long secret) {
        this.secret = secret;
    }

    /** The order is unspecified. The map must not change during the iteration. */
    void forEachValue(Consumer<V> action) {
        values().forEach((ObjectProcedure<V>) action::accept);
    }

    @Override
    protected int hashKey(long id) {
        return ShortIdSet.hash(id, secret);
    }

    /** The library's seed comes from a global counter. A simulation could not be replayed with it. */
    @Override
    protected int nextIterationSeed() {
        return (int) secret;
    }
}
