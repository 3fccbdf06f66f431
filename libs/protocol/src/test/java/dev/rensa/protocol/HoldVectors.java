package dev.rensa.protocol;

import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.transaction.AssetTransaction;
import java.util.List;

/** The frozen vectors of holds. The README in their folder describes them. */
public final class HoldVectors {

    public static final Genesis GENESIS = GenesisDocument.parse(text("genesis"));

    private HoldVectors() {}

    public static String text(String name) {
        return String.join("\n", VectorFile.allLines("holds/" + name + ".json"));
    }

    public static Receipt receipt(String name) throws InvalidReceiptException {
        return Receipt.parse(text(name));
    }

    public static AssetTransaction transaction(String name) {
        try {
            return (AssetTransaction) receipt(name).transaction();
        } catch (InvalidReceiptException e) {
            throw new IllegalArgumentException(name + " is not a receipt", e);
        }
    }

    /** The rows of a CSV file, without its heading. */
    public static List<List<String>> rows(String name) {
        return VectorFile.lines("holds/" + name + ".csv").stream()
                .skip(1)
                .map(line -> List.of(line.split(",", -1)))
                .toList();
    }
}
