package dev.rensa.node.mempool;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one sender in an array, sorted by nonce. Nonces usually arrive in order and leave in order, so
 * most steps touch one element. A tree would follow several pointers, and each of them misses the processor's cache.
 * Thread-safe.
 */
final class NonceIndex {

    private static final int MIN_CAPACITY = 4;

    /** The entries are at the positions from {@link #start} to before {@link #end}. */
    private @Nullable PooledTransaction[] entries = new PooledTransaction[MIN_CAPACITY];

    private int start;
    private int end;

    /** The nonce of the last entry, if there is one. */
    private long lastNonce;

    synchronized int size() {
        return end - start;
    }

    synchronized @Nullable PooledTransaction get(long nonce) {
        int position = search(nonce);
        return holds(position, nonce) ? at(position) : null;
    }

    /** The one with the highest nonce; there must be one. */
    synchronized PooledTransaction last() {
        return at(end - 1);
    }

    /** The one with the next lower nonce. */
    synchronized @Nullable PooledTransaction before(long nonce) {
        int position = search(nonce);
        return position == start ? null : at(position - 1);
    }

    /** A copy of those from a nonce on. */
    synchronized List<PooledTransaction> from(long nonce) {
        return copy(search(nonce), end);
    }

    /** Returns the one that had the same nonce. */
    synchronized @Nullable PooledTransaction put(PooledTransaction entry) {
        if (end == entries.length) {
            resize();
        }
        int position = search(entry.nonce());
        PooledTransaction replaced = holds(position, entry.nonce()) ? at(position) : null;
        if (replaced == null) {
            System.arraycopy(entries, position, entries, position + 1, end - position);
            end++;
        }
        entries[position] = entry;
        if (position == end - 1) {
            lastNonce = entry.nonce();
        }
        return replaced;
    }

    /** Returns whether there was one with this nonce. */
    synchronized boolean remove(long nonce) {
        int position = search(nonce);
        if (!holds(position, nonce)) {
            return false;
        }
        // Moving the shorter side makes both expiry and eviction cheap, which begin at opposite ends.
        if (position - start < end - position) {
            System.arraycopy(entries, start, entries, start + 1, position - start);
            entries[start++] = null;
        } else {
            System.arraycopy(entries, position + 1, entries, position, end - position - 1);
            entries[--end] = null;
            lastNonce = last().nonce();
        }
        shrink();
        return true;
    }

    /** Removes and returns those below a nonce. */
    synchronized List<PooledTransaction> removeBelow(long nonce) {
        int position = search(nonce);
        List<PooledTransaction> removed = copy(start, position);
        Arrays.fill(entries, start, position, null);
        start = position;
        shrink();
        return removed;
    }

    /** A sender must not keep the memory of a long queue by leaving one transaction in it. */
    private void shrink() {
        if (entries.length > 4 * Math.max(MIN_CAPACITY, size())) {
            resize();
        }
    }

    /** Moves the entries to the start of an array of twice their number. */
    private void resize() {
        entries = Arrays.copyOfRange(entries, start, start + Math.max(MIN_CAPACITY, 2 * size()));
        end -= start;
        start = 0;
    }

    /** The position of the first entry whose nonce is not lower, or {@link #end}. */
    private int search(long nonce) {
        if (start == end || nonce > lastNonce) {
            return end;
        }
        // Nonces are distinct, so it cannot be before this position. Without gaps it is exactly there.
        int low = nonce <= lastNonce - (end - start) ? start : end - 1 - (int) (lastNonce - nonce);
        int high = at(low).nonce() >= nonce ? low : end - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (at(middle).nonce() < nonce) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean holds(int position, long nonce) {
        return position < end && at(position).nonce() == nonce;
    }

    private PooledTransaction at(int position) {
        return Objects.requireNonNull(entries[position]);
    }

    private List<PooledTransaction> copy(int from, int to) {
        PooledTransaction[] copy = new PooledTransaction[to - from];
        System.arraycopy(entries, from, copy, 0, copy.length);
        return Arrays.asList(copy);
    }
}
