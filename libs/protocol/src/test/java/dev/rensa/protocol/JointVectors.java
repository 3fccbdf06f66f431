package dev.rensa.protocol;

import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The frozen receipts of joint accounts. The README of the vectors describes them. */
public final class JointVectors {

    public static final Genesis GENESIS = GenesisDocument.parse(text("genesis"));

    private JointVectors() {}

    public static String text(String name) {
        try {
            return Files.readString(Path.of("src/test/resources/vectors/joint", name + ".json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Receipt receipt(String name) throws InvalidReceiptException {
        return Receipt.parse(text(name));
    }
}
