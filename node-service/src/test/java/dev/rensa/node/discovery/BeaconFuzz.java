package dev.rensa.node.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.fuzz.FuzzCheck;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import java.util.List;

/** Multicast datagrams: ignored, or read so that they encode to the same bytes. */
public final class BeaconFuzz {
    private BeaconFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.bounded(
                input,
                () -> Beacon.parse(input.clone())
                        .ifPresent(beacon -> assertThat(beacon.toBytes()).isEqualTo(input)));
    }

    public static List<byte[]> seeds() {
        NodeKey key = new NodeKey(PublicKey.fromHex("ab".repeat(PublicKey.LENGTH)));
        return List.of(new Beacon(DevelopmentGenesis.get().networkHash(), key, 7400).toBytes());
    }
}
