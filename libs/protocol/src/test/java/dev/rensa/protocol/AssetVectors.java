package dev.rensa.protocol;

import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;

/** The frozen receipts and genesis documents of assets. The README of the vectors describes them. */
public final class AssetVectors {
    private AssetVectors() {}

    public static String text(String name) {
        return String.join("\n", VectorFile.allLines("assets/" + name + ".json"))
                .strip();
    }

    public static Genesis genesis(String name) {
        return GenesisDocument.parse(text(name));
    }

    /** The example network with another start and other rules. */
    public static Genesis genesisAt(long timeMillis, int rules) {
        return GenesisDocument.parse(text("genesis")
                .replace("1767225600000", Long.toString(timeMillis))
                .replaceAll("(\"rules\" ?: ?)2", "$1" + rules));
    }

    public static Receipt receipt(String name) throws InvalidReceiptException {
        return Receipt.parse(text(name));
    }
}
