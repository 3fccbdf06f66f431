package dev.rensa.protocol.state;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.merkle.MerkleProof;
import dev.rensa.protocol.merkle.MerkleTree;
import java.util.List;
import java.util.Optional;

/**
 * A proof of an account's state that needs only a header to verify (docs/protocol.md §6). The header at a checkpoint
 * height contains the state root of the block one interval below it. A verifier has to trust only that header.
 *
 * <p>An existing account is proved by its leaf and Merkle path. An absent account is proved by all accounts of the
 * bucket that would contain it.
 */
public sealed interface AccountProof {

    /** The 16 siblings from the bucket to the state root. */
    List<Hash> statePath();

    /**
     * The account in the state that a root commits to; empty if the proof is invalid.
     *
     * @param key whose account was asked for
     */
    Optional<AccountState> verify(PublicKey key, Hash stateRoot);

    /**
     * The account one checkpoint interval below a header that carries a state root; empty if the proof is invalid.
     *
     * @param key whose account was asked for
     * @param header one that the caller trusts: its hash is on a chain with enough work
     */
    default Optional<AccountState> verify(PublicKey key, BlockHeader header) {
        return header.stateRoot().isZero() ? Optional.empty() : verify(key, header.stateRoot());
    }

    /** The proof for an account out of its whole bucket. */
    static AccountProof of(PublicKey key, StateBucket bucket, List<Hash> statePath) {
        Optional<AccountState> account = bucket.find(key);
        if (account.isEmpty()) {
            return new Absent(bucket, statePath);
        }
        int index = bucket.entries().indexOf(account.get());
        return new Present(account.get(), MerkleTree.proveBytes(bucket.leaves(), index), statePath);
    }

    /**
     * The account exists.
     *
     * @param inBucket the path from its leaf to the bucket's root
     */
    record Present(AccountState account, MerkleProof inBucket, List<Hash> statePath) implements AccountProof {

        /** Takes a copy of the list. */
        public Present {
            statePath = List.copyOf(statePath);
        }

        @Override
        public Optional<AccountState> verify(PublicKey key, Hash stateRoot) {
            boolean holds = account.key().equals(key)
                    && !account.isEmpty()
                    && inBucket.root(account.toBytes())
                            .map(bucketRoot -> leadsTo(stateRoot, key, bucketRoot, statePath))
                            .orElse(false);
            return holds ? Optional.of(account) : Optional.empty();
        }
    }

    /**
     * The account does not exist.
     *
     * @param bucket all accounts of the bucket that would contain it
     */
    record Absent(StateBucket bucket, List<Hash> statePath) implements AccountProof {

        /** Takes a copy of the list. */
        public Absent {
            statePath = List.copyOf(statePath);
        }

        @Override
        public Optional<AccountState> verify(PublicKey key, Hash stateRoot) {
            boolean holds = bucket.isOrdered(BucketRoots.bucketOf(key))
                    && bucket.find(key).isEmpty()
                    && leadsTo(stateRoot, key, bucket.root(), statePath);
            return holds ? Optional.of(AccountState.absent(key)) : Optional.empty();
        }
    }

    private static boolean leadsTo(Hash stateRoot, PublicKey key, Hash bucketRoot, List<Hash> path) {
        return new MerkleProof(BucketRoots.bucketOf(key), BucketRoots.BUCKETS, path).verify(bucketRoot, stateRoot);
    }
}
