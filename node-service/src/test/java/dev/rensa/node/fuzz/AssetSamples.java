package dev.rensa.node.fuzz;

import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The frozen receipts and genesis documents of assets, from the vectors of the protocol. */
public final class AssetSamples {
    /** The project's folder. Tests run in that of their module. */
    static final Path ROOT = Path.of(System.getProperty("rensa.root", ".."));

    private static final Path FOLDER = ROOT.resolve("libs/protocol/src/test/resources/vectors/assets");

    private AssetSamples() {}

    public static String text(String name) {
        try {
            return Files.readString(FOLDER.resolve(name + ".json")).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Genesis genesis(String name) {
        return GenesisDocument.parse(text(name));
    }

    public static Receipt receipt(String name) {
        try {
            return Receipt.parse(text(name));
        } catch (InvalidReceiptException e) {
            throw new IllegalStateException(name + " is not a receipt", e);
        }
    }
}
