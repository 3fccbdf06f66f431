package dev.rensa.node.fuzz;

import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisEncoding;
import java.util.List;

/** A genesis as a peer sends it. The author of a join text chooses the hash, so any bytes can reach the decoder. */
public final class GenesisEncodingFuzz {

    private GenesisEncodingFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.roundTrip(input, GenesisEncoding::decode, Genesis::toBytes);
    }

    static List<byte[]> seeds() {
        return List.of(
                DevelopmentGenesis.get().toBytes(),
                AssetSamples.genesis("copy-genesis").toBytes());
    }
}
