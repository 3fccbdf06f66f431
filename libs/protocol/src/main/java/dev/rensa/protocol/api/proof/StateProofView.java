package dev.rensa.protocol.api.proof;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.merkle.MerkleProof;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateBucket;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateProof;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link StateProof} without its entry. Hashes and leaves are hexadecimal.
 *
 * @param index position among the bucket's entries; null if the entry does not exist
 * @param bucketSize entries of the bucket; null if the entry does not exist
 * @param bucketPath sibling hashes from the entry up to the bucket's root; null if the entry does not exist
 * @param bucket all entries of the bucket that would contain it, ascending by key; null if the entry exists
 * @param statePath the 16 sibling hashes from the bucket's root up to the state root
 */
public record StateProofView(
        @Nullable Integer index,
        @Nullable Integer bucketSize,
        @Nullable List<String> bucketPath,
        @Nullable List<String> bucket,
        List<String> statePath) {

    public static StateProofView of(StateProof proof) {
        List<String> statePath = hexes(proof.statePath());
        return switch (proof) {
            case StateProof.Present(var _, MerkleProof path, var _) ->
                new StateProofView(path.index(), path.treeSize(), hexes(path.path()), null, statePath);
            case StateProof.Absent(StateBucket bucket, var _) ->
                new StateProofView(
                        null,
                        null,
                        null,
                        bucket.leaves().stream().map(HexFormat.of()::formatHex).toList(),
                        statePath);
        };
    }

    /** Whether the state root of a header commits to an entry, or to the absence of an empty one. */
    public boolean proves(StateEntry entry, BlockHeader trusted) {
        try {
            return proof(entry).verify(entry.stateKey(), trusted).equals(Optional.of(entry));
        } catch (MalformedException | IllegalArgumentException notAProof) {
            return false;
        }
    }

    private StateProof proof(StateEntry entry) {
        if (statePath == null || hasGap(statePath) || hasGap(bucketPath) || hasGap(bucket)) {
            throw new IllegalArgumentException("the proof is incomplete");
        }
        List<Hash> toState = hashes(statePath);
        if (bucket != null && index == null && bucketSize == null && bucketPath == null) {
            return new StateProof.Absent(
                    new StateBucket(bucket.stream().map(StateProofView::entry).toList()), toState);
        }
        if (bucket == null && index != null && bucketSize != null && bucketPath != null) {
            return new StateProof.Present(entry, new MerkleProof(index, bucketSize, hashes(bucketPath)), toState);
        }
        throw new IllegalArgumentException("a proof must contain either the entry's Merkle path or its whole bucket");
    }

    /** An untrusted response may omit any field. */
    private static boolean hasGap(@Nullable List<String> values) {
        return values != null && values.stream().anyMatch(Objects::isNull);
    }

    private static StateEntry entry(String hex) {
        return ByteReader.decodeAll(HexFormat.of().parseHex(hex), StateEntry::read);
    }

    private static List<Hash> hashes(List<String> hexes) {
        if (hexes.size() > BucketRoots.PATH_LENGTH * 2) {
            throw new IllegalArgumentException("a path cannot have " + hexes.size() + " hashes");
        }
        return hexes.stream().map(Hash::fromHex).toList();
    }

    private static List<String> hexes(List<Hash> hashes) {
        return hashes.stream().map(Hash::toHex).toList();
    }
}
