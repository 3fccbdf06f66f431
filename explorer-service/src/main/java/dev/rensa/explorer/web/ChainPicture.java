package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.api.view.TransactionTrace;
import java.util.List;

/**
 * The chain as the pages draw it.
 *
 * @param miners the nodes' reward addresses, in the order of their colours
 * @param capacity most transactions that fit in a block
 * @param coins the payments that the reader follows
 */
public record ChainPicture(TreeDrawing tree, List<String> miners, int capacity, List<Coin> coins) {

    private static final int MINER_COLOURS = 6;

    /**
     * A payment that is drawn as a coin.
     *
     * @param kind {@code payment} or {@code double-spend}
     * @param blocks hashes of the blocks that contain it
     */
    public record Coin(String kind, List<String> blocks, boolean waiting, long confirmations) {

        static Coin of(String kind, TransactionTrace trace) {
            TransactionInfo transaction = trace.transaction();
            return new Coin(
                    kind,
                    trace.blocks(),
                    trace.waiting(),
                    transaction == null ? 0 : transaction.status().confirmations());
        }
    }

    /** The CSS class of a miner's colour. */
    public String colourOf(String miner) {
        int index = miners.indexOf(miner);
        return "miner-" + Math.floorMod(index < 0 ? miner.hashCode() : index, MINER_COLOURS);
    }

    /** How full a block is drawn, in percent. The scale is logarithmic, so that one payment among 25,000 is visible. */
    public long level(int transactions) {
        return Math.min(100, Math.round(100 * Math.log1p(transactions) / Math.log1p(capacity)));
    }

    public List<Coin> coinsIn(String block) {
        return coins.stream().filter(coin -> coin.blocks().contains(block)).toList();
    }

    public List<Coin> waitingCoins() {
        return coins.stream().filter(Coin::waiting).toList();
    }
}
