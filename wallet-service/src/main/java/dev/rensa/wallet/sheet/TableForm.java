package dev.rensa.wallet.sheet;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.sheet.Columns.Heading;
import java.util.List;
import java.util.Map;

/**
 * What is known about a table before it is read.
 *
 * @param symbol of the coin or the asset that its amounts count
 * @param decimals of that coin or asset
 * @param chosen by column, the headings that the user has named in a table of customers. An empty list leaves the
 *     column out
 */
public record TableForm(TableKind kind, String symbol, int decimals, Sender sender, Map<String, List<String>> chosen) {

    /** Who sends a table. That decides what is shown before it is paid, and which advice helps. */
    public enum Sender {
        /** Nobody sees how the table is read. */
        PROGRAM,

        COMMAND,
        /** It always shows the rows, so a table needs no headings. */
        PAGE
    }

    public static TableForm ofCoins(String symbol, Sender sender) {
        return new TableForm(TableKind.COINS, symbol, Amount.COIN_DECIMALS, sender, Map.of());
    }

    public static TableForm ofAsset(AssetDefinition asset, Sender sender) {
        return new TableForm(TableKind.ASSET, asset.symbol(), asset.decimals(), sender, Map.of());
    }

    /** Whether these cells name the columns. */
    boolean isHead(List<String> cells) {
        return kind == TableKind.CUSTOMERS
                ? new CustomerColumns(this).isHead(cells)
                : cells.stream().map(Heading::of).anyMatch(Heading::namesRecipient);
    }

    /** Whether amounts stand below this heading. */
    boolean namesNumbers(String cell) {
        return kind == TableKind.CUSTOMERS
                ? new CustomerColumns(this).names(Columns.COINS, cell)
                : Heading.of(cell).namesNumbers();
    }

    /** What each cell of the line of headings is read as. */
    List<Heading> headings(List<String> cells, long line) {
        return switch (kind) {
            case COINS -> cells.stream().map(Heading::of).toList();
            case ASSET -> cells.stream().map(Heading::ofAsset).toList();
            case CUSTOMERS -> new CustomerColumns(this).assign(cells, line);
        };
    }
}
