package dev.rensa.protocol.merkle;

import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.protocol.crypto.Hash;
import java.util.List;

/**
 * The path from a leaf to the root of a {@link MerkleTree}, with the side of each sibling. Any change to the path gives
 * a different root. In contrast, a {@link MerkleProof} can stay valid when its numbers change.
 */
public record MerklePath(List<Step> steps) {

    /** One level up. */
    public record Step(boolean isLeft, Hash sibling) {}

    public MerklePath {
        steps = List.copyOf(steps);
    }

    /** The root of the tree. */
    public Hash root(Bytes32 leaf) {
        TreeHasher hasher = new TreeHasher();
        byte[] leafHash = new byte[Hash.LENGTH];
        hasher.hashLeaf(leaf, leafHash, 0);
        Hash current = Hash.of(leafHash);
        for (Step step : steps) {
            current =
                    step.isLeft() ? hasher.hashNode(step.sibling(), current) : hasher.hashNode(current, step.sibling());
        }
        return current;
    }
}
