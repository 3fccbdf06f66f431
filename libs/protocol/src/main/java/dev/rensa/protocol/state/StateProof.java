package dev.rensa.protocol.state;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.merkle.MerkleProof;
import dev.rensa.protocol.merkle.MerkleTree;
import java.util.List;
import java.util.Optional;

/**
 * A proof of one entry of a state that needs only a header to verify (docs/internals/protocol.md §6). The header at a
 * checkpoint height contains the state root of the block one interval below it. A verifier has to trust only that
 * header.
 *
 * <p>An existing entry is proved by its leaf and Merkle path. An absent one is proved by all entries of the bucket that
 * would contain it.
 */
public sealed interface StateProof {

    /** The 16 siblings from the bucket to the state root. */
    List<Hash> statePath();

    /** The entry that it claims for a key, unverified. */
    StateEntry claimed(StateKey key);

    /**
     * The entry in the state that a root commits to, or {@link StateKey#absent}; empty if the proof is invalid.
     *
     * @param key what was asked for
     */
    Optional<StateEntry> verify(StateKey key, Hash stateRoot);

    /**
     * The entry one checkpoint interval below a header that carries a state root; empty if the proof is invalid.
     *
     * @param key what was asked for
     * @param header one that the caller trusts: it is final, or on a chain with enough work
     */
    default Optional<StateEntry> verify(StateKey key, BlockHeader header) {
        return header.stateRoot().isZero() ? Optional.empty() : verify(key, header.stateRoot());
    }

    /** The proof for a key out of its whole bucket. */
    static StateProof of(StateKey key, StateBucket bucket, List<Hash> statePath) {
        int index = bucket.indexOf(key);
        return index < 0
                ? new Absent(bucket, statePath)
                : new Present(bucket.entries().get(index), MerkleTree.proveBytes(bucket.leaves(), index), statePath);
    }

    /**
     * The entry exists.
     *
     * @param inBucket the path from its leaf to the bucket's root
     */
    record Present(StateEntry entry, MerkleProof inBucket, List<Hash> statePath) implements StateProof {

        /** Takes a copy of the list. */
        public Present {
            statePath = List.copyOf(statePath);
        }

        @Override
        public StateEntry claimed(StateKey key) {
            return entry;
        }

        @Override
        public Optional<StateEntry> verify(StateKey key, Hash stateRoot) {
            boolean holds = entry.stateKey().equals(key)
                    && !entry.isEmpty()
                    && inBucket.root(entry.toBytes())
                            .map(bucketRoot -> leadsTo(stateRoot, key, bucketRoot, statePath))
                            .orElse(false);
            return holds ? Optional.of(entry) : Optional.empty();
        }
    }

    /**
     * The entry does not exist.
     *
     * @param bucket all entries of the bucket that would contain it
     */
    record Absent(StateBucket bucket, List<Hash> statePath) implements StateProof {

        /** Takes a copy of the list. */
        public Absent {
            statePath = List.copyOf(statePath);
        }

        @Override
        public StateEntry claimed(StateKey key) {
            return key.absent();
        }

        @Override
        public Optional<StateEntry> verify(StateKey key, Hash stateRoot) {
            boolean holds = bucket.isOrdered(key.bucket())
                    && bucket.indexOf(key) < 0
                    && leadsTo(stateRoot, key, bucket.root(), statePath);
            return holds ? Optional.of(key.absent()) : Optional.empty();
        }
    }

    private static boolean leadsTo(Hash stateRoot, StateKey key, Hash bucketRoot, List<Hash> path) {
        return new MerkleProof(key.bucket(), BucketRoots.BUCKETS, path).verify(bucketRoot, stateRoot);
    }
}
