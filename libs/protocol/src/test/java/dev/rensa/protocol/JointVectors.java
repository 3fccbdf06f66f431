package dev.rensa.protocol;

import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The frozen receipts of joint accounts. The README of the vectors describes them. The node's mutants read them too. */
public final class JointVectors {

    public static final Genesis GENESIS = GenesisDocument.parse(text("genesis"));

    private JointVectors() {}

    public static String text(String name) {
        try (InputStream file = JointVectors.class.getResourceAsStream("/vectors/joint/" + name + ".json")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Receipt receipt(String name) throws InvalidReceiptException {
        return Receipt.parse(text(name));
    }
}
