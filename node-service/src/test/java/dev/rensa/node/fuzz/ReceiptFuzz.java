package dev.rensa.node.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Receipts: refused with a message, or valid for one of the payments that the validator made final. */
public final class ReceiptFuzz {
    private static final Genesis GENESIS = GenesisDocument.parse(resource("example-genesis.json"));
    private static final String RECEIPT = resource("example-receipt.json").strip();
    private static final Genesis WITH_ASSETS = AssetSamples.genesis("genesis");
    private static final String OF_ASSETS = AssetSamples.text("payment");

    private ReceiptFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.bounded(input, () -> {
            String json = new String(input, StandardCharsets.UTF_8);
            try {
                Receipt receipt = Receipt.parse(json);
                receipt.verify(receipt.definitions().isEmpty() ? GENESIS : WITH_ASSETS);
                assertThat(receipt.toDocument().toJson()).isIn(RECEIPT, OF_ASSETS);
            } catch (InvalidReceiptException e) {
                assertThat(e.getMessage()).isNotBlank();
                assertThat(json).isNotIn(RECEIPT, OF_ASSETS);
            }
        });
    }

    static List<byte[]> seeds() {
        return List.of(RECEIPT.getBytes(StandardCharsets.UTF_8), OF_ASSETS.getBytes(StandardCharsets.UTF_8));
    }

    private static String resource(String name) {
        try (InputStream in = ReceiptFuzz.class.getResourceAsStream("/fuzz/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
