package dev.rensa.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.fuzz.FuzzCheck;
import dev.rensa.node.peer.message.PeerSeeds;
import dev.rensa.protocol.codec.ByteWriter;
import java.util.List;

/** Packed batches: a batch without a rejection is exactly its transactions. */
public final class BatchFuzz {
    private BatchFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.bounded(input, () -> {
            SubmittedBatch batch = SubmittedBatch.ofPacked(input.clone(), Integer.MAX_VALUE);
            ByteWriter again = new ByteWriter(input.length);
            batch.transactions().forEach(transaction -> transaction.write(again));

            assertThat(batch.indices()).hasSameSizeAs(batch.transactions());
            if (batch.rejections().isEmpty()) {
                assertThat(again.toBytes()).isEqualTo(input);
            }
        });
    }

    public static List<byte[]> seeds() {
        ByteWriter packed = new ByteWriter(1_024);
        PeerSeeds.transactions().forEach(packed::writeBytes);
        return List.of(packed.toBytes());
    }
}
