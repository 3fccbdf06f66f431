package dev.rensa.node.peer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Separates networks that begin with the same block, such as two development networks on one machine. Nodes exchange an
 * identifier of their network; a group changes it, so that nodes connect only within their own group. It is not secret
 * and protects against accidents only.
 */
public final class PeerGroup {

    /** Tag of the hash that identifies a network's group. */
    static final String TAG = "rensa/peer-group";

    private PeerGroup() {}

    /**
     * The value of {@code network} in hellos and beacons.
     *
     * @param genesis hash of block 0, which is the identifier of a network without a group
     * @param group any text
     */
    public static BlockHash identify(BlockHash genesis, Optional<String> group) {
        return group.map(name ->
                        BlockHash.of(Sha256.taggedHash(TAG, genesis.toBytes(), name.getBytes(StandardCharsets.UTF_8))))
                .orElse(genesis);
    }
}
