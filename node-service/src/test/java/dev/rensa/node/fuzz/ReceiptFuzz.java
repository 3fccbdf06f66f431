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

/** Receipts: refused with a message, or valid for the one payment that the validator made final. */
public final class ReceiptFuzz {
    private static final Genesis GENESIS = GenesisDocument.parse(resource("example-genesis.json"));
    private static final String RECEIPT = resource("example-receipt.json").strip();

    private ReceiptFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.bounded(input, () -> {
            String json = new String(input, StandardCharsets.UTF_8);
            try {
                Receipt receipt = Receipt.parse(json);
                receipt.verify(GENESIS);
                assertThat(receipt.toDocument().toJson()).isEqualTo(RECEIPT);
            } catch (InvalidReceiptException e) {
                assertThat(e.getMessage()).isNotBlank();
                assertThat(json).isNotEqualTo(RECEIPT);
            }
        });
    }

    static List<byte[]> seeds() {
        return List.of(RECEIPT.getBytes(StandardCharsets.UTF_8));
    }

    private static String resource(String name) {
        try (InputStream in = ReceiptFuzz.class.getResourceAsStream("/fuzz/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
