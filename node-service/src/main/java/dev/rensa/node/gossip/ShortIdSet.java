package dev.rensa.node.gossip;

import com.carrotsearch.hppc.BitMixer;
import com.carrotsearch.hppc.LongHashSet;

/** A set of short ids. Peers choose the ids, so slots are derived from a secret to prevent hash flooding. */
final class ShortIdSet extends LongHashSet {

    private final long secret;

    ShortIdSet(long secret) {
        this.secret = secret;
    }

    /** Multiplies by a secret odd number, so that no two ids collide for all secrets, and then spreads the bits. */
    static int hash(long id, long secret) {
        return (int) BitMixer.mix64((id ^ (id >>> 32)) * (secret | 1));
    }

    @Override
    protected int hashKey(long id) {
        return hash(id, secret);
    }
}
